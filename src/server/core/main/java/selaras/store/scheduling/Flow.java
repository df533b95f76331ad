package selaras.store.scheduling;

/**
 * Calls that wait in the order of their arrival, and together get one share of a busy server.
 *
 * @param hashTag the hash tag of their keys, which usually names a partition
 * @param finishesWork whether they settle or keep alive work that was admitted earlier
 */
public record Flow(String hashTag, boolean finishesWork) {
  /** The flow of calls without a hash tag. */
  public static final Flow SHARED = new Flow("", false);

  public static Flow ofKey(String key, boolean finishesWork) {
    int open = key.indexOf('{');
    int close = open < 0 ? -1 : key.indexOf('}', open);
    return new Flow(close < 0 ? "" : key.substring(open + 1, close), finishesWork);
  }

  /** Returns the flow of the leases from the same partition, which has a share of its own. */
  public Flow ofLeases() {
    return new Flow(hashTag + "} leases", finishesWork);
  }
}
