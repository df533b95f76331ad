package selaras.acceptance.outbox;

import java.io.IOException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import selaras.testing.neighbour.RealMySql;

/** The outbox on MySQL, at its default isolation of REPEATABLE READ. */
@Tag("faults")
final class OutboxOnMySqlIT extends OutboxServerCases {
  @AutoClose private static RealMySql server;

  @BeforeAll
  static void startServer() throws IOException, InterruptedException {
    server = RealMySql.mySql();
  }

  @Override
  String url() {
    return server.url();
  }
}
