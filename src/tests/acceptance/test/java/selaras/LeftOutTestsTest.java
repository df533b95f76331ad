package selaras;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs tests that lack a program, as the upper tiers and as a newcomer's build do. */
final class LeftOutTestsTest {
  static final class InTheTest {
    @Test
    void needsAProgram() {
      abort("the program is missing");
    }
  }

  static final class InTheConstructor {
    InTheConstructor() {
      abort("the program is missing");
    }

    @Test
    void neverRuns() {
      fail("the test has run");
    }
  }

  static final class BeforeAllTests {
    @BeforeAll
    static void start() {
      abort("the program is missing");
    }

    @Test
    void neverRuns() {
      fail("the test has run");
    }
  }

  private static TestExecutionSummary run(Class<?> tests, boolean isStrict, String without) {
    var listener = new SummaryGeneratingListener();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(selectClass(tests))
                .configurationParameter("selaras.strict", "" + isStrict)
                .configurationParameter("without", without)
                .build(),
            listener);
    return listener.getSummary();
  }

  @ParameterizedTest
  @ValueSource(classes = {InTheTest.class, InTheConstructor.class, BeforeAllTests.class})
  void skip_failsAStrictRun_unlessTheTestIsNamed(Class<?> tests) {
    assertThat(run(tests, true, "Other").getFailures())
        .singleElement()
        .satisfies(it ->
            assertThat(it.getException())
                .hasMessageContainingAll("is missing", "-Dwithout=" + tests.getSimpleName()));
    assertThat(run(tests, true, "Other," + tests.getSimpleName()).getFailures()).isEmpty();
    assertThat(run(tests, false, "Other").getFailures()).isEmpty();
  }
}
