package selaras.store.redis;

import org.junit.jupiter.api.Tag;

/** Runs the cases on the installed server, which in CI is Debian's. */
@Tag("faults")
final class SyncWindowIT extends SyncWindowCases {
  SyncWindowIT() {
    super("redis-server");
  }
}
