package selaras.store;

/**
 * A release that writes something to the store which earlier ones cannot read. A new stored format
 * needs the level of its own release, because the gates of all earlier levels are open already.
 */
public enum UpgradeLevel {
  RELEASE_0_11("0.11");

  /** The earliest release whose nodes may run beside this one. */
  public static final String EARLIEST_NEIGHBOUR = "0.10";

  private final String release;

  UpgradeLevel(String release) {
    this.release = release;
  }

  /** Returns the number of the release, such as {@code 0.10}. */
  public String release() {
    return release;
  }
}
