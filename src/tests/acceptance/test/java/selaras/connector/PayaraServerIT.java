package selaras.connector;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;

/** Follows the manual on the full Payara Server. */
class PayaraServerIT extends DomainCases {
  PayaraServerIT() {
    super("payara-server");
  }

  @Override
  Path javaHome() {
    String program = System.getProperty("selaras.java21", "");
    assumeTrue(!program.isEmpty(), "Payara 6 needs Java 21, as in -Dselaras.java21=PROGRAM");
    return Path.of(program).getParent().getParent();
  }

  /** Also turns off the data grid, the usage reports, and the TCP server of the timers' H2. */
  @Override
  String isolated(String domain) {
    String grid = "<hazelcast-config-specific-configuration";
    return super.isolated(domain)
        .replace(grid, "<phone-home-runtime-configuration enabled=\"false\"/>" + grid)
        .replace(grid + ">", grid + " enabled=\"false\">")
        .replace(";AUTO_SERVER=TRUE", "");
  }
}
