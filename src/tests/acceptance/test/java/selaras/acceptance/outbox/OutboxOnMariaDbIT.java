package selaras.acceptance.outbox;

import java.io.IOException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import selaras.testing.neighbour.RealMySql;

/** The outbox on MariaDB, at its default isolation of REPEATABLE READ. */
@Tag("faults")
final class OutboxOnMariaDbIT extends OutboxServerCases {
  @AutoClose private static RealMySql server;

  @BeforeAll
  static void startServer() throws IOException {
    server = RealMySql.mariaDb();
  }

  @Override
  String url() {
    return server.url();
  }
}
