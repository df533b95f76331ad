package selaras.web;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import selaras.testing.Eventually;
import selaras.testing.cluster.ScriptedCluster;
import selaras.testing.http.Browser;

/** Reads the manual that a node serves, in a real browser. Skipped without Chromium. */
@Tag("release")
final class ManualBrowserIT {
  /** Returns the links of all pages whose heading the browser does not find. */
  private static final String BROKEN_ANCHORS =
      """
      import('./pages.js').then(async ({load}) => {
        const pages = new Map();
        for (const link of document.querySelectorAll('.contents > ul > li > a')) {
          pages.set(link.search, await load(new URLSearchParams(link.search).get('page')));
        }
        return [...pages.values()]
          .flatMap((page) => [...page.querySelectorAll('a')].map((it) => it.getAttribute('href')))
          .map((address) => address.split('#'))
          .filter(([to, anchor]) => anchor && pages.has(to) && !pages.get(to).getElementById(anchor));
      })\
      """;

  private static Browser browser;
  private static String origin;

  @BeforeAll
  static void start() {
    Browser.assumeInstalled();
    origin = "http://127.0.0.1:" + ScriptedCluster.shared().httpPort(1);
    browser = new Browser();
  }

  @AfterAll
  static void end() {
    if (browser != null) {
      browser.close();
    }
  }

  @BeforeEach
  void reset() {
    browser.screen(1280, 900, "light");
    browser.complaints("");
  }

  @Test
  void console_leadsToTheManual_whoseNavigationLeadsToAPage() {
    browser.open(origin + "/console/");
    browser.await("#pages a", "Manual").click();
    browser.await(".contents a", "Benchmarks").click();

    browser.await("article h1", "Benchmarks");
    browser.await(".contents [aria-current] + ul", "Failover times");
    assertThat(browser.value("document.querySelector('article img').decode()")).isNull();
    assertThat(browser.value(BROKEN_ANCHORS)).hasToString("[]");
    browser.picture("manual");
    assertThat(browser.complaints(origin + "/manual")).isEmpty();
  }

  @Test
  void addressFromAMessage_showsItsSection() {
    browser.open(origin + "/docs/operating/troubleshooting.md#calls-answer-429");
    isAtTheTop("calls-answer-429");
  }

  @Test
  void search_findsASection_andBackReturnsToTheResults() {
    browser.open(origin + "/manual/");
    browser.await(".contents a", "Tutorial");
    browser.one("header input").sendKeys("replacing disks");

    browser.await(".results li:first-child a", "Replace a disk");
    browser.picture("manual-search");
    browser.one(".results li:first-child a").click();
    browser.await("article h2", "Replace a disk");
    browser.value("history.back()");
    browser.await(".results li:first-child a", "Replace a disk");

    browser.open(origin + "/manual/?search=--at-least");
    browser.await(".results li:first-child p", "--at-least");
    browser.open(origin + "/manual/?search=zzzzq");
    browser.await(".results", "No section has these words");
    assertThat(browser.complaints(origin)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "dlq, Dead letters",
    "backoff, Retries",
    "idempotent, Idempotent handlers",
    "permissions, Permissions",
    "payload, Payload size",
    "quota, quota",
    "failover, failover",
    "near+cache, Near cache",
    "JWT, JWT",
    "timeout, Timeouts"
  })
  void search_forAWordOfOtherProducts_beginsWithItsSection(String word, String section) {
    browser.open(origin + "/manual/?search=" + word);
    browser.await(".results li:first-child a", section);
  }

  @Test
  void linkOutOfTheManual_saysWhereTheFileIs() {
    browser.open(origin + "/manual/?page=docs/reference/benchmarks.md");
    browser.await("article a", "How to measure").click();
    browser.await("article p", "jmeter/README.md. Look for it in the source code");
  }

  @Test
  void narrowScreen_hasTheContentsBehindAButton() {
    browser.screen(390, 800, "dark");
    browser.open(origin + "/manual/");
    browser.await("article h1", "manual");
    browser.await("header button", "Contents").click();
    browser.picture("manual-contents-narrow");
    browser.await(".contents a", "Errors").click();

    browser.await("article table", "bad request");
    browser.picture("manual-narrow");
    assertThat(browser.value("document.documentElement.scrollWidth <= innerWidth")).isEqualTo(true);
  }

  private static void isAtTheTop(String anchor) {
    String top = "document.getElementById('" + anchor + "')?.getBoundingClientRect().top";
    Eventually.holds(
        anchor + " is just below the bar",
        () -> browser.value(top) instanceof Number y && y.intValue() > 50 && y.intValue() < 100);
  }
}
