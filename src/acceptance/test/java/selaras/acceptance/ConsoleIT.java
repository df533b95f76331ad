package selaras.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.acceptance.Calls.fresh;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import redis.clients.jedis.Jedis;
import selaras.testing.Answer;
import selaras.testing.Api;
import selaras.testing.Browser;
import selaras.testing.Eventually;
import selaras.testing.SingleNode;
import selaras.testing.TestCluster;

/**
 * Tests the console as an operator uses it: in a real browser, on the page of a follower. Skipped
 * without Chromium.
 */
@Tag("release")
final class ConsoleIT {
  private static final int WIDE = 1280;
  private static final int NARROWEST_TABLE = 1000;
  private static final int MEDIUM = 800;
  private static final int NARROW = 390;

  private static TestCluster cluster;
  private static Browser browser;

  private final Api api = cluster.api();
  private final int leader = cluster.leader();
  private final int here = TestCluster.othersThan(leader).get(0);

  @BeforeAll
  static void start() {
    Browser.assumeInstalled();
    cluster = TestCluster.shared();
    browser = new Browser();
  }

  @AfterAll
  static void end() {
    if (browser != null) {
      browser.close();
    }
  }

  @BeforeEach
  void open() {
    browser.screen(WIDE, 900, "light");
    browser.open(page(here) + "/");
    browser.await("#feed", "live");
    browser.complaints("");
  }

  private static String page(int node) {
    return origin(node) + "/console";
  }

  private static String origin(int node) {
    return "http://127.0.0.1:" + cluster.httpPort(node);
  }

  private static void turnTo(String page) {
    browser.await("#pages a", page).click();
    browser.await("#pages [aria-current=page]", page);
  }

  private void browserLoggedNoErrors() {
    assertThat(browser.complaints(origin(here))).isEmpty();
  }

  private static String card(int node) {
    return "[data-key=node-" + node + "]";
  }

  @Test
  void fullQueue_isToldAtTheTopOfEveryPage_untilItHasRoom() {
    String queue = fresh("0-<b>full");
    String path = encoded(queue);
    api.send("PUT", here, "/queue/" + path, "application/json", "{\"depth_max\":1}").ok();
    produce(path, "1");

    browser.await("#verdict", "refuse");
    browser.await("#attention li", queue + " refuses messages: it has reached its limit of 1 m");
    browser.await("#queues [data-key='" + queue + "'] .full", "100");
    assertThat(browser.one("body").getText()).doesNotContainPattern("\\b([Tt]erm|epoch)\\b");
    browser.picture("full");
    turnTo("Cache");
    browser.await("#cache-figures", "Hit rate");
    browser.await("#verdict-short", "refuse");
    browser.value("history.back()");
    browser.await("#attention li", queue);
    browser.one("#attention [aria-label='Open the queue " + queue + "']").click();
    browser.await("#queue-limit", "is 1 message; depth_max raises that");
    turnTo("Events");
    browser.await("#events li", queue + " refuses messages");
    turnTo("Overview");
    browser.await("#attention li", queue);

    api.post(here, "/queue/purge/" + path, "{}").ok();

    browser.awaitNo("#attention li", queue);
    browserLoggedNoErrors();
  }

  @Test
  void verdict_isWellOnlyIfAllWasChecked() {
    String verdict =
        """
        import('./attention.js').then((it) => it.verdict(it.findings(
          {nodes: [{node_id: 'a', state: 'ready'}], queues: {troubled: [%s]},
           status: {leader: 'a', redis: {reachable: %b}, cache: {connected: true}}}, %s)).text)\
        """;
    String none = "{findings: []}";
    assertThat(browser.value(verdict.formatted("", true, none))).isEqualTo("All is well");
    assertThat(browser.value(verdict.formatted("", true, "null")))
        .isEqualTo("1 thing needs attention");
    assertThat(browser.value(verdict.formatted("{queue: 'q', dead: 1, waited_ms: 9}", true, none)))
        .isEqualTo("2 things need attention");
    String lacking = verdict.replace("cache:", "pages: {needed: 2, lacking: 1}, cache:");
    assertThat(browser.value(lacking.formatted("", true, none)))
        .isEqualTo("1 thing needs attention");
    String unreadable =
        verdict.replace(
            "reachable:", "warnings: [{setting: 'unreadable-pages', detail: ''}], reachable:");
    assertThat(browser.value(unreadable.formatted("", true, none)))
        .isEqualTo("A page cannot be read");
    assertThat(browser.value(verdict.formatted("", false, "null")))
        .isEqualTo("Queues and the cache wait");
    assertThat(browser.value(verdict.formatted("", true, "{findings: [{state: 'full'}]}")))
        .isEqualTo("All queues refuse messages");
  }

  @Test
  void nodes_areShownAsThisOneSeesThem() {
    browser.await("#facts", "3 of 3 nodes ready");
    turnTo("Cluster");
    for (int node : TestCluster.NODES) {
      browser.await(card(node) + " .state", "ready");
      String role = node == leader ? "leader" : "follower";
      browser.await(card(node) + " [data-fact=Role]", role);
      browser.await(card(node) + " [data-fact=Lag]", "entr");
    }
    browser.await("#summary", "node-" + leader + " leads in term");
    browser.await("#summary", "Redis answers");
    browser.await("#charts .chart:first-child .legend", "answered");
    assertThat(browser.await("#charts .plot canvas", "").isDisplayed()).isTrue();
    browserLoggedNoErrors();
  }

  @Test
  void redisOfOthersEvicts_isShownWhileItLasts() {
    String origin = "http://127.0.0.1:" + SingleNode.httpPort();
    browser.open(origin + "/console/?page=cluster");
    try (Jedis operator = new Jedis(SingleNode.redis().uri())) {
      operator.configSet("maxmemory-policy", "volatile-lru");
      try {
        browser.await("#warnings li", "maxmemory-policy is volatile-lru");
        assertThat(SingleNode.log()).contains("volatile-lru");
      } finally {
        operator.configSet("maxmemory-policy", "noeviction");
      }
    }
    browser.awaitNo("#warnings li", "maxmemory-policy");
    assertThat(browser.complaints(origin)).isEmpty();
  }

  @Test
  void revoke_confirmed_givesTheLockToWhoWaits() throws Exception {
    turnTo("Locks");
    String name = fresh("file & <b>co</b>/1");
    String held = "{\"resource_id\":\"%s\",\"holder_id\":\"%s\",\"ttl_ms\":600000,\"wait_ms\":%d}";
    api.post(leader, "/lock", held.formatted(name, "keeper", 0)).ok();
    CompletableFuture<Answer> waiting =
        CompletableFuture.supplyAsync(
            () -> api.post(here, "/lock", held.formatted(name, "next", 14_000)));
    browser.one("#prefix").sendKeys(name);
    String row = "[data-key='" + name + "'] ";
    browser.await(row + ".waiters", "next");
    browser.await(row + ".holders", "keeper");
    browser.await(row + ".left", "9");

    WebElement button = browser.await(row + "button", "Revoke");
    button.click();
    browser.await("#confirm-title", name);
    assertThat(browser.focused().getText()).isEqualTo("Cancel");
    browser.focused().sendKeys(Keys.ESCAPE);
    assertThat(browser.focused()).as("back where it was").isEqualTo(button);
    assertThat(waiting).isNotDone();

    button.click();
    browser.await("#confirm-yes", "Revoke").click();

    assertThat(waiting.get(10, TimeUnit.SECONDS).ok().string("holder_id")).isEqualTo("next");
    browser.await("#journal", name + " was taken from keeper");
    browser.await("#journal", name + " of keeper was revoked");
    browser.await(row + ".holders", "next");
    assertThat(browser.focused()).as("the row is the same").isEqualTo(button);
    api.send("DELETE", here, "/lock/" + encoded(name), "application/json", "").ok();
    browser.await("#locks .empty", "No such lock");
    assertThat(browser.focused().getText()).as("the head of the section").startsWith("Locks");
    browserLoggedNoErrors();
  }

  @Test
  void revoke_ofWhatADelayKeeps_endsTheDelay() throws Exception {
    turnTo("Locks");
    String name = fresh("delayed");
    String held =
        "{\"resource_id\":\"%s\",\"holder_id\":\"%s\",\"ttl_ms\":%d,\"delay_ms\":60000%s}";
    api.post(leader, "/lock", held.formatted(name, "keeper", 100, "")).ok();
    browser.one("#prefix").sendKeys(name);
    String row = "[data-key='" + name + "'] ";
    browser.await(row + ".mode", "kept free for");
    browser.await(row + "button", "Revoke").click();
    browser.await("#confirm-title", "Free " + name + " before its delay ends?");
    assertThat(api.get(here, "/lock/" + name).ok().number("delayed_for_ms")).isPositive();
    browser.await("#confirm-yes", "Revoke").click();
    browser.await("#journal", name + " is free");
    browser.await("#locks .empty", "No such lock");
    api.post(here, "/lock", held.formatted(name, "next", 600_000, "")).ok();
    browser.await(row + ".holders", "next");
    api.send("DELETE", here, "/lock/" + name, "application/json", "").ok();
    browserLoggedNoErrors();
  }

  private static String encoded(String name) {
    return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
  }

  @Test
  void deadLetters_peekedAndSentAgain() {
    String queue = fresh("a-queue");
    produce(queue, "{\"text\":\"<script>alert(1)</script>\"}");
    produce(queue, "\"second\"");
    String receipt = api.get(here, "/queue/consume/" + queue).ok().string("receipt");
    String reject = "{\"receipt\":\"" + receipt + "\",\"dead\":true}";
    api.post(here, "/queue/nack/" + queue, reject).ok();
    String row = "[data-key=" + queue + "] ";
    search(queue);
    browser.await(row + ".dead", "1");
    browser.await(row + ".depth", "1");

    browser.await(row + "button", "Peek").click();
    browser.await("#messages pre", "\"second\"");
    browser.one("#messages-close").click();

    browser.await(row + "button", "Dead letters").click();
    browser.await("#messages pre", "<script>alert(1)</script>");
    browser.await("#messages-list", "rejected");
    browser.await("#messages-list button", "Redrive").click();
    browser.await("#confirm-yes", "Redrive").click();
    browser.await("#journal", "1 dead letter of " + queue + " sent again");
    browser.await("#messages .empty", "There is none");
    browser.one("#messages-close").click();
    browser.await(row + ".dead", "0");
    browser.await(row + ".depth", "2");

    browser.await(row + "button", "Purge").click();
    browser.await("#confirm-yes", "Purge").click();
    browser.await("#journal", "2 messages of " + queue + " removed");
    assertThat(api.get(leader, "/queue/stats/" + queue).ok().number("depth")).isZero();
    browserLoggedNoErrors();
  }

  @Test
  void deadLetter_showsItsErrorAsText_andIsDeletedAlone() {
    String queue = fresh("failing");
    for (String name : List.of("first", "second")) {
      produce(queue, "\"" + name + "\"");
      String receipt = api.get(here, "/queue/consume/" + queue).ok().string("receipt");
      String reject = "{\"receipt\":\"%s\",\"dead\":true,\"error\":\"<img src=x> in %s\"}";
      api.post(here, "/queue/nack/" + queue, reject.formatted(receipt, name)).ok();
    }
    search(queue);
    browser.await("[data-key=" + queue + "] button", "Dead letters").click();
    browser.await("#messages .error", "<img src=x> in first");
    browser.picture("dead-letters");
    browser.await("#messages-list li:first-child button", "Delete").click();
    WebElement confirm = browser.await("#confirm-yes", "Delete");
    assertThat(confirm.getCssValue("color")).isNotEqualTo(confirm.getCssValue("background-color"));
    confirm.click();

    browser.await("#messages .outcome", "1 dead letter of " + queue + " deleted");
    browser.awaitNo("#messages .error", "in first");
    assertThat(api.get(leader, "/queue/dead/" + queue).ok().toString())
        .contains("in second")
        .doesNotContain("in first");
    browserLoggedNoErrors();
  }

  @Test
  void details_showDefinitionAndConsumers_andSendATestMessage() {
    String queue = fresh("detailed");
    api.send("PUT", here, "/queue/" + queue, "application/json", "{\"max_deliveries\":7}").ok();
    produce(queue, "1");
    api.get(here, "/queue/consume/" + queue).ok();
    Eventually.holds(
        "the consumer is known",
        Duration.ofSeconds(30),
        () -> api.get(here, "/queues/" + queue + "/consumers").toString().contains("poll"));
    search(queue);
    browser.await("[data-key=" + queue + "] button", "Details").click();
    browser.await("#definition [data-fact=max_deliveries]", "7");
    browser.await("#consumers li", "127.0.0.1 polls");

    browser.one("#test-text").sendKeys("{\"id\":12345678901234567891}");
    browser.await("#test-message button", "Send").click();
    browser.await("#details .outcome", "sent to " + queue);
    browser.picture("details");
    browser.one("#test-text").clear();
    browser.one("#test-text").sendKeys("<b>plain");
    browser.await("#test-message button", "Send").click();

    browser.await("[data-key=" + queue + "] .depth", "2");
    assertThat(api.get(leader, "/queue/peek/" + queue + "?max=2").ok().toString())
        .contains("12345678901234567891", "<b>plain");
    browserLoggedNoErrors();
  }

  @Test
  void queues_areSearchedByAPartOfTheirName() {
    String wanted = fresh("wanted");
    produce("a-" + wanted + "-z", "1");
    produce(fresh("another"), "1");
    browser.await("#queues th.name", "a");
    search(wanted);
    browser.await("#queues tbody tr:only-child th", "a-" + wanted + "-z");
    search("-not");
    browser.await("#queues .empty", "No queue has this text");
    browserLoggedNoErrors();
  }

  @Test
  void topics_showTheirFiltersAndTheQueueThatIsFull() {
    String topic = "a-" + fresh("topic");
    String queue = fresh("full");
    api.send("PUT", here, "/queue/" + queue, "application/json", "{\"depth_max\":1}").ok();
    api.send(
            "PUT",
            here,
            "/topic/" + topic + "/subscriptions/" + queue,
            "application/json",
            "{\"filter\":\"a IS NULL\"}")
        .ok();
    api.post(here, "/topic/publish/" + topic, "{\"messages\":[{\"message\":1},{\"message\":2}]}")
        .ok();

    browser.await("#topics .why", queue + " is full");
    browser.await("#topics .subscriptions", "a IS NULL · 1 message");
    browserLoggedNoErrors();
    api.send("DELETE", here, "/topic/" + topic, "application/json", "").ok();
  }

  @Test
  void queue_showsItsRate_andIsPausedAndResumed() {
    String queue = fresh("paced");
    api.post(here, "/queue/pace/" + queue, "{\"rate\":5,\"rate_window_ms\":60000}").ok();
    search(queue);
    String row = "#queues [data-key='" + queue + "'] ";

    browser.await(row + ".toggle", "Pause").click();
    browser.await("#confirm-yes", "Pause").click();
    browser.await(row + ".why", "paused");
    browser.await(row + ".toggle", "Resume").click();
    browser.await(row + ".toggle", "Pause");
    assertThat(api.get(here, "/queue/stats/" + queue).json()).doesNotContainKey("paused");

    browser.await(row + "button", "Details").click();
    browser.await("[data-fact=rate]", "1 at once");
    browserLoggedNoErrors();
  }

  @Test
  void schedule_withAnExpressionOfQuartz_showsItsWarning() {
    String name = fresh("friday");
    String definition = "{\"cron\":\"0 15 10 ? * 6L\",\"queue\":\"" + name + "\",\"message\":1}";
    api.send("PUT", here, "/schedule/" + name, "application/json", definition).ok();

    browser.await("#schedules [data-key='" + name + "'] .why", "Quartz, where 6L is FRIL");

    api.send("DELETE", here, "/schedule/" + name, "application/json", "").ok();
  }

  @Test
  void schedule_isShown_paused_run_andDeleted() {
    String name = fresh("nightly" + "w".repeat(150));
    String definition = "{\"cron\":\"30 2 1 1 *\",\"queue\":\"" + name + "\",\"message\":1}";
    api.send("PUT", here, "/schedule/" + name, "application/json", definition).ok();
    String row = "#schedules [data-key='" + name + "'] ";

    browser.await(row + ".when", "30 2 1 1 * (UTC)");
    browser.picture("schedules");
    assertThat(browser.value("document.documentElement.scrollWidth <= innerWidth")).isEqualTo(true);
    browser.await(row + ".toggle", "Pause").click();
    browser.await(row + ".next", "paused");
    browser.await(row + "button", "Run now").click();
    browser.await("#confirm-yes", "Run").click();
    browser.await(row + ".sent", "1");
    browser.await(row + "button", "Delete").click();
    browser.await("#confirm-yes", "Delete").click();
    browser.await("#journal", "Schedule " + name + " deleted");

    api.get(here, "/schedule/" + name).problem(404);
    browserLoggedNoErrors();
  }

  @Test
  void queuePage_showsTheNight_theHolderOfAMessage_andGivesThatBack() {
    String queue = fresh("night");
    storeDayWithBacklog(queue);
    String id =
        api.post(here, "/queue/produce/" + queue, "{\"message\":\"<b>stuck</b>\"}")
            .string("message_id");
    api.get(here, "/queue/consume/" + queue + "?visibility_ms=600000&consumer=mail@web-1:47").ok();
    search(queue);

    browser.await("#queues [data-key='" + queue + "'] a", queue).click();

    String row = "#queue-messages [data-key='" + id + "'] ";
    browser.await(row + ".holder", "mail@web-1:47");
    browser.await(row + ".content", "<b>stuck</b>");
    browser.await("#queue-consumers li", "holds 1");
    browser.await("#queue-history .plot[aria-label*='highest 9,012']", "");
    browser.await("#events li", "leads in term");
    assertThat(browser.value("location.search")).isEqualTo("?queue=" + queue);
    browser.picture("queue");
    browser.open(page(here) + "/?queue=" + queue);
    browser.await(row + "button", "Give back").click();
    browser.await("#confirm-yes", "Give back").click();
    browser.await("#queue-messages .empty", "There is none");
    browser.await("#events li", queue + "/messages/give-back");
    browser.one("#message-id").sendKeys(id, Keys.ENTER);
    browser.await(row + ".state-of", "ready");
    browser.await("#queue-now .depth", "1");
    browser.screen(NARROW, 800, "dark");
    browser.picture("queue-narrow");
    assertThat(browser.value("document.documentElement.scrollWidth <= innerWidth")).isEqualTo(true);
    browserLoggedNoErrors();
  }

  @Test
  void queuePage_findsMessagesByTheirText_orTheirKey() {
    String queue = fresh("orders");
    String produce = "/queue/produce/" + queue;
    api.post(
            here,
            produce,
            "{\"messages\":" + Collections.nCopies(30, "{\"message\":1,\"key\":\"ann\"}") + "}")
        .ok();
    String id =
        api.post(here, produce, "{\"message\":{\"order\":\"A-1017\"}}").string("message_id");
    browser.open(page(here) + "/?queue=" + queue);

    browser.one("#message-id").sendKeys("a-1017", Keys.ENTER);

    String row = "#queue-messages [data-key='" + id + "'] ";
    browser.await(row + ".content", "A-1017");
    browser.await("#queue-messages .progress", "Found 1 in all 31 messages");
    browser.picture("search");
    browser.await(row + "button", "Delete").click();
    browser.await("#confirm-yes", "Delete").click();
    browser.await("#queue-messages .progress", "Found none");
    browser.one("#message-id").sendKeys(Keys.chord(Keys.CONTROL, "a"), "ann");
    browser.one("#message-field").sendKeys("key");
    browser.await("#queue-messages .progress", "Found 20 in 20 of 30 messages");
    browser.await("#queue-messages .progress button", "Search on").click();
    browser.await("#queue-messages .progress", "Found 30 in all 30 messages");
    browser.one("#message-id").sendKeys(Keys.chord(Keys.CONTROL, "a"), Keys.DELETE);
    browser.await("#queue-messages .empty", "There is none");
    browserLoggedNoErrors();
  }

  /** The browser keeps the pages that were left, and has only six connections to a node. */
  @Test
  void queuePages_oneAfterAnother_leaveConnectionsForTheNext() {
    for (int visits = 0; visits < 3; visits++) {
      browser.open(page(here) + "/?queue=" + fresh("none"));
      browser.await("#queue-now .empty", "no queue with this name");
      browser.await("#queue-now .head a", "Back").click();
      turnTo("Events");
      browser.await("#events li", "leads in term");
    }
  }

  private static void storeDayWithBacklog(String queue) {
    long now = System.currentTimeMillis();
    try (Jedis redis = new Jedis(cluster.redisUri())) {
      for (int minute = 1; minute <= 1_440; minute++) {
        long depth = 12L + Math.max(0, 9_000 - 100 * Math.abs(minute - 900));
        long produced = 20_000 + 300L * minute;
        redis.rpush(
            "selaras:history:queue:" + queue,
            "%d %d 8 3 0 %d %d %d"
                .formatted(
                    now - (1_440 - minute) * 60_000L,
                    depth,
                    depth / 5,
                    produced,
                    produced - depth));
      }
    }
  }

  private void search(String text) {
    browser.one("#queue-search").sendKeys(text);
  }

  @Test
  void redis_showsItsMemoryAndReplicas() {
    turnTo("Cluster");
    try (Jedis operator = new Jedis(cluster.redisUri())) {
      operator.configSet("maxmemory", "900mb");
      try {
        browser.await("#masters li", "MB of 900 MB. It has 2 working replicas.");
      } finally {
        operator.configSet("maxmemory", "0");
      }
    }
    browser.await("#masters li", "without a known limit");
  }

  private void produce(String queue, String json) {
    api.post(here, "/queue/produce/" + queue, "{\"message\":" + json + "}").ok();
  }

  @Test
  void page_fits_inAllWidthsAndSchemes() {
    String name = lock(fresh("a-rather-long-name-of-a-resource-that-somebody-thought-of"));
    api.post(here, "/queue/produce/" + name, "{\"message\":1}").ok();
    browser.await("#queues th", name);
    fits("overview");
    turnTo("Locks");
    browser.await("#locks th", name);
    fits("locks");
    for (String page : List.of("Cache", "Cluster", "Events")) {
      turnTo(page);
      fits(page);
    }
    browserLoggedNoErrors();
  }

  private static void fits(String page) {
    for (int width : List.of(WIDE, NARROWEST_TABLE, MEDIUM, NARROW)) {
      browser.screen(width, 900, width == WIDE ? "light" : "dark");
      browser.picture(page + "-" + width);
      assertThat(browser.value("document.documentElement.scrollWidth <= innerWidth"))
          .as("%s at %d", page, width)
          .isEqualTo(true);
    }
  }

  @Test
  void everyControl_hasANameAndIsReachedByTheKeyboard() {
    browser.focused().sendKeys(Keys.TAB);
    assertThat(browser.focused().getText()).isEqualTo("Skip to the content");
    browser.focused().sendKeys(Keys.TAB);
    assertThat(browser.focused().getText()).isEqualTo("Pause");
    browser.focused().sendKeys(Keys.ENTER);
    browser.await("#feed", "paused");
    allControlsHaveNames();
    browser.focused().sendKeys(Keys.ENTER);
    browser.await("#feed", "live");
    assertThat(browser.one("section:not([hidden]) table caption").getText()).isNotBlank();
    browser.focused().sendKeys(Keys.TAB);
    browser.focused().sendKeys(Keys.TAB);
    browser.focused().sendKeys(Keys.ENTER);
    browser.await("#locks-title", "Locks");
    assertThat(browser.focused().getDomAttribute("id")).isEqualTo("locks-page");
    allControlsHaveNames();
    turnTo("Cluster");
    assertThat(browser.one("#charts .plot").getAriaRole()).isIn("img", "image");
    assertThat(browser.one("#charts .plot").getAccessibleName()).contains("last five minutes");
  }

  private static void allControlsHaveNames() {
    for (WebElement control :
        browser.all(":is(header, main:not([hidden]), footer) :is(button, a, input)")) {
      if (control.isDisplayed()) {
        assertThat(control.getAccessibleName())
            .as(control.getDomProperty("outerHTML"))
            .isNotBlank();
      }
    }
  }

  @Test
  void locks_pageByPage() {
    turnTo("Locks");
    String prefix = fresh("many");
    for (int i = 10; i < 35; i++) {
      lock(prefix + i);
    }
    browser.one("#prefix").sendKeys(prefix);
    browser.await("#locks tbody tr:nth-child(20) th", prefix + "29");
    assertThat(browser.all("#locks tbody tr")).hasSize(20);
    browser.await("#locks .pager button", "Next").click();
    browser.await("#locks tbody tr:nth-child(5) th", prefix + "34");
    assertThat(browser.all("#locks tbody tr")).hasSize(5);
    browser.await("#locks .pager button", "Previous").click();
    browser.await("#locks tbody tr:nth-child(20) th", prefix + "29");
  }

  private String lock(String name) {
    api.post(here, "/lock", "{\"resource_id\":\"%s\",\"holder_id\":\"c\"}".formatted(name)).ok();
    return name;
  }

  @Test
  void rates_areWhatHappenedBetweenTwoSnapshots() {
    String rates = "import('./rates.js').then((rates) => rates.%s)";
    assertThat(browser.value(rates.formatted("quantile([1, 2, 4], [0, 10, 0, 0], 0.5)")))
        .isEqualTo(1.5);
    assertThat(browser.value(rates.formatted("quantile([1, 2, 4], [0, 0, 0, 3], 0.99)")))
        .isEqualTo(4L);
    assertThat(browser.value(rates.formatted("quantile([1], [0, 0], 0.5)"))).isNull();
    String snapshot =
        """
        {at_ms: %d, status: {uptime_ms: %d, commit_index: 5, cache: {hits: %d, misses: 0}},
         requests: {answered: %d, refused: 0, failed: 0, bounds_ms: [1], durations: [0, 0]},
         log: {commands: 0}}\
        """;
    String before = snapshot.formatted(1000, 100, 0, 10);
    String after = snapshot.formatted(3000, 2100, 4, 30);
    String sample = "between(" + before + "," + after + ")";
    assertThat(browser.value(rates.formatted(sample + ".calls"))).isEqualTo(10L);
    assertThat(browser.value(rates.formatted(sample + ".hitPercent"))).isEqualTo(100L);
    assertThat(browser.value(rates.formatted("between(" + after + "," + before + ")"))).isNull();
  }

  /**
   * The page of another node shows that the leader was killed. The page of the killed node shows
   * that its node does not respond, and links to the other nodes.
   */
  @Test
  void leaderKilled_isSeenOnThePages() {
    turnTo("Cluster");
    String survivor = browser.tab();
    browser.await(card(leader) + " .state", "ready");
    String killed = browser.openTab(page(leader) + "/index.html");
    browser.await("#feed", "live");

    cluster.kill(leader);

    browser.toTab(survivor);
    browser.await(card(leader) + " .state", "no answer");
    browser.await(".node[data-role=leader] .state", "ready");
    browser.await("#journal", "node-" + leader + " does not answer");
    browser.awaitNo("#summary", "node-" + leader + " leads");
    browserLoggedNoErrors();
    turnTo("Events");
    browser.await("#events li", "node-" + leader + " does not answer the leader");
    browser.toTab(killed);
    browser.await("#lost", "Continue at node-");
    browser.await("#verdict", "unknown");
    browser.picture("lost");

    cluster.start(leader);

    browser.await("#feed", "live");
    browser.awaitNo("#lost", "does not respond");
    browser.closeTab(survivor);
    browser.await("#journal", "node-" + leader + " is ready");
  }
}
