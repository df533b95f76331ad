package selaras.acceptance.outbox;

import java.io.IOException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import selaras.testing.neighbour.RealPostgres;

/** The outbox on PostgreSQL. */
@Tag("faults")
final class OutboxOnPostgresIT extends OutboxServerCases {
  @AutoClose private static RealPostgres server;

  @BeforeAll
  static void startServer() throws IOException {
    server = new RealPostgres();
  }

  @Override
  String url() {
    return server.url();
  }
}
