package selaras.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.acceptance.Calls.fresh;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import redis.clients.jedis.Jedis;
import selaras.damage.Damage;
import selaras.damage.Evidence;
import selaras.testing.Eventually;
import selaras.testing.cluster.ScriptedCluster;
import selaras.testing.cluster.SingleNode;
import selaras.testing.http.Answer;

/** Tests the overview of the console, and its pages of locks, the cache and the cluster. */
@Tag("release")
final class ConsoleIT extends OnConsole<ScriptedCluster> {
  ConsoleIT() {
    super(ScriptedCluster.shared());
  }

  private static String card(int node) {
    return "[data-key=node-" + node + "]";
  }

  @Test
  void cacheKeys_areListedAndDeletedByPrefix() {
    String prefix = fresh("<b>price");
    api.post(here, "/cache", "{\"key\":\"" + prefix + ":1\",\"value\":1}").ok();
    turnTo("Cache");
    browser.one("#cache-prefix").sendKeys(prefix);
    browser.one("#cache-list").click();
    browser.await("#cache-keys tbody th", prefix + ":1");
    browser.picture("cache-keys");

    browser.one("#cache-delete").click();
    browser.one("#confirm-yes").click();

    browser.await("#cache-keys [role=status]", "Deleted 1 key.");
    api.get(here, "/cache/" + encoded(prefix + ":1")).problem(404);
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
    browser.await("#queue-messages .state-of", "ready");
    turnTo("Events");
    browser.await("#events li", queue + " refuses messages");
    turnTo("Overview");
    browser.await("#attention li", queue);

    api.post(here, "/queue/purge/" + path, "{}").ok();

    browser.awaitNo("#attention li", queue);
    browserLoggedNoErrors();
  }

  @Test
  void damage_ofThisNodeAndOfAnother_isShownUntilItIsDismissed() throws IOException {
    String own = reportDamage(here, Damage.Kind.PAGE);
    String other = reportDamage(here % 3 + 1, Damage.Kind.RAFT_LOG);

    browser.await("#attention li", "(page): <b>a cause. The evidence is in /");
    browser.await("#attention li", "node-" + (here % 3 + 1) + " reports damage (raft-log)");
    browser.picture("damage");
    api.post(here, "/cluster/damage/dismiss", "{\"id\":\"" + own + "\"}").ok();
    api.post(here % 3 + 1, "/cluster/damage/dismiss", "{\"id\":\"" + other + "\"}").ok();

    browser.awaitNo("#attention li", own);
    browserLoggedNoErrors();
  }

  private String reportDamage(int node, Damage.Kind kind) throws IOException {
    var evidence = new Evidence(cluster.pages(node).path().resolve(Evidence.FOLDER));
    try (var incident = evidence.open(kind, "<b>a cause")) {
      return incident.damage().id();
    }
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
    String others =
        verdict.replace(
            "troubled:", "omitted: {troubled: 7}, late_schedules: [{late_ms: 1}], troubled:");
    assertThat(browser.value(others.formatted("", true, none)))
        .isEqualTo("8 things need attention");
    assertThat(browser.value(verdict.formatted("{queue: 'q', dead: 1, waited_ms: 9}", true, none)))
        .isEqualTo("2 things need attention");
    String unread = verdict.replace("queues:", "unread:");
    assertThat(browser.value(unread.formatted("", true, none)))
        .isEqualTo("1 thing needs attention");
    String peer = verdict.replace("nodes: [", "nodes: [{node_id: 'b', state: 'ready', FACT}, ");
    for (String fact : List.of("damage: ['page']", "warnings: [{setting: 'disk-space'}]")) {
      assertThat(browser.value(peer.replace("FACT", fact).formatted("", true, none)))
          .isEqualTo("1 thing needs attention");
    }
    assertThat(
            browser.value(peer.replace("FACT", "damage: ['rollback']").formatted("", true, none)))
        .isEqualTo("Confirmed data was lost");
    String lacking = verdict.replace("cache:", "pages: {needed: 2, lacking: 1}, cache:");
    assertThat(browser.value(lacking.formatted("", true, none)))
        .isEqualTo("1 thing needs attention");
    String unreadable =
        verdict.replace(
            "reachable:", "warnings: [{setting: 'unreadable-pages', detail: ''}], reachable:");
    assertThat(browser.value(unreadable.formatted("", true, none)))
        .isEqualTo("A page cannot be read");
    assertThat(browser.value(verdict.formatted("", true, none + ", null")))
        .isEqualTo("1 thing needs attention");
    String joins = none + ", [{still_ms: 3600000, join: {}}, {still_ms: 1000, join: {}}]";
    assertThat(browser.value(verdict.formatted("", true, joins)))
        .isEqualTo("1 thing needs attention");
    assertThat(browser.value(verdict.formatted("", false, "null")))
        .isEqualTo("Queues and the cache wait");
    assertThat(browser.value(verdict.formatted("", true, "{findings: [{state: 'full'}]}")))
        .isEqualTo("All queues refuse messages");
    String fullMaster = "{findings: [{state: 'full', master: 'a:1'}]}";
    assertThat(browser.value(verdict.formatted("", true, fullMaster)))
        .isEqualTo("A Redis master is full");
    String gap = "{findings: [], unavailable: [{queue: 'q'}]}";
    assertThat(browser.value(verdict.formatted("", true, gap)))
        .isEqualTo("1 queue or topic is unavailable");
  }

  @Test
  void nodes_areShownAsThisOneSeesThem() {
    browser.await("#facts", "3 of 3 nodes ready");
    turnTo("Cluster");
    for (int node : ScriptedCluster.NODES) {
      browser.await(card(node) + " .state", "ready");
      String role = node == leader ? "leader" : "follower";
      browser.await(card(node) + " [data-fact=Role]", role);
      browser.await(card(node) + " [data-fact=Lag]", "entr");
      browser.await(card(node) + " [data-fact='Raft sync']", "ms");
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

  @Test
  void details_showTheDefinition_andSendATestMessage() {
    String queue = fresh("detailed");
    api.send("PUT", here, "/queue/" + queue, "application/json", "{\"max_deliveries\":7}").ok();
    produce(queue, "1");
    api.get(here, "/queue/consume/" + queue).ok();
    Eventually.holds(
        "the consumer is known",
        Duration.ofSeconds(30),
        () -> api.get(here, "/queues/" + queue + "/consumers").toString().contains("poll"));
    openQueue(queue);
    browser.await("#queue-consumers li", "127.0.0.1 polls");
    browser.await("#queue-now button", "Details").click();
    browser.await("#definition [data-fact=max_deliveries]", "7");

    browser.one("#test-text").sendKeys("{\"id\":12345678901234567891}");
    browser.await("#test-message button", "Send").click();
    browser.await("#details .outcome", "sent to " + queue);
    browser.picture("details");
    browser.one("#test-text").clear();
    browser.one("#test-text").sendKeys("<b>plain");
    browser.await("#test-message button", "Send").click();

    browser.await("#queue-now .depth", "2");
    assertThat(api.get(leader, "/queue/peek/" + queue + "?max=2").ok().toString())
        .contains("12345678901234567891", "<b>plain");
    browser.await("#queue-messages .content", "12345678901234567891");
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
    browser.await("#attention li", topic + " cannot deliver 1 message to the queue " + queue);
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

    openQueue(queue);
    browser.await("#queue-now button", "Details").click();
    browser.await("[data-fact=rate]", "5");
    browser.await("[data-fact=rate_burst]", "1");
    browserLoggedNoErrors();
  }

  @Test
  void schedule_withAnExpressionOfQuartz_showsItsWarning() {
    String name = fresh("friday");
    String definition = "{\"cron\":\"0 15 10 ? * 6L\",\"queue\":\"" + name + "\",\"message\":1}";
    api.send("PUT", here, "/schedule/" + name, "application/json", definition).ok();

    browser.await(
        "#schedules [data-key='" + name + "'] .why", "Quartz expression, where 6L is FRIL");

    api.send("DELETE", here, "/schedule/" + name, "application/json", "").ok();
  }

  @Test
  void schedule_isShown_paused_run_andDeleted() {
    String name = fresh("nightly" + "w".repeat(150));
    String definition =
        "{\"cron\":\"30 2 1 1 *\",\"job\":true,\"queue\":\"" + name + "\",\"message\":1}";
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
    browser.await(row + ".last-job", "waiting");
    browser.picture("scheduled-job");
    browser.await(row + "button", "Delete").click();
    browser.await("#confirm-yes", "Delete").click();
    browser.await("#journal", "Schedule " + name + " deleted");

    api.get(here, "/schedule/" + name).problem(404);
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

  @Test
  void redis_showsItsMemoryAndReplicas() {
    turnTo("Cluster");
    try (Jedis operator = new Jedis(cluster.redisUri())) {
      operator.configSet("maxmemory", "900mb");
      try {
        browser.await("#masters li", "MB of 900 MB. It has 2 working replicas.");
        browser.await("#memory-summary", "The quota of a queue is 225");
        browser.await("#memory tbody th", "Redis overhead");
      } finally {
        operator.configSet("maxmemory", "0");
      }
    }
    browser.await("#masters li", "without a known limit");
  }

  @Test
  void page_fits_inAllWidthsAndSchemes() {
    String name = lock(fresh("a-rather-long-name-of-a-resource-that-somebody-thought-of"));
    api.post(here, "/queue/produce/" + name, "{\"message\":1}").ok();
    browser.await("#queues th", name);
    fits("overview");
    for (int width : List.of(1360, NARROWEST_TABLE)) {
      browser.screen(width, 900, "light");
      assertThat(browser.all("#queues tbody tr:first-child button"))
          .as("one line of buttons at %d", width)
          .map(button -> button.getLocation().getY())
          .containsOnly(browser.one("#queues tbody button").getLocation().getY());
    }
    turnTo("Locks");
    browser.await("#locks th", name);
    fits("locks");
    for (String page : List.of("Jobs", "Cache", "Cluster", "Events")) {
      turnTo(page);
      fits(page);
    }
    browserLoggedNoErrors();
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
    browser.await("#joins-title", "Open joins");
    assertThat(browser.focused().getDomAttribute("id")).isEqualTo("jobs-page");
    allControlsHaveNames();
    turnTo("Locks");
    allControlsHaveNames();
    turnTo("Cluster");
    assertThat(browser.one("#charts .plot").getAriaRole()).isIn("img", "image");
    assertThat(browser.one("#charts .plot").getAccessibleName()).contains("last five minutes");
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
