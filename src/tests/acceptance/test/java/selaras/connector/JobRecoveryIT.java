package selaras.connector;

import static org.assertj.core.api.Assertions.assertThat;
import static selaras.connector.ShopOnPostgres.SETTLED;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.connector.jobs.BookingJobs;
import selaras.connector.jobs.OrderJobs;
import selaras.connector.shop.Tables;
import selaras.testing.Eventually;
import selaras.testing.cluster.OwnNode;
import selaras.testing.http.Answer;
import selaras.testing.neighbour.RealPostgres;

/**
 * Kills Payara while transactions are blocked at every step of their commits, both those that
 * submit jobs and those that store results. After recovery, PostgreSQL and Selaras must agree.
 */
@Tag("release")
@Tag("own-nodes")
class JobRecoveryIT {
  @AutoClose private RealPostgres database;
  @AutoClose private OwnNode node;
  @AutoClose private HeldCalls proxy;
  @AutoClose private RecipeServer server;

  /** The IDs of the four orders that are blocked at one point. */
  private record Blocked(CommitPoint point, int rowFirst, int jobFirst, int booked, int cancelled) {
    static Blocked at(CommitPoint point) {
      int first = 10 * point.ordinal();
      return new Blocked(point, first, first + 1, first + 2, first + 3);
    }
  }

  @BeforeEach
  void start() throws IOException {
    database = new RealPostgres();
    database.numbers(
        "create table orders (id bigint); create table bookings (id bigint, attempt int)");
    node = new OwnNode(Map.of());
    proxy = new HeldCalls(node.api());
    List<Class<?>> classes =
        List.of(OrderJobs.class, BookingJobs.class, Tables.class, OrderJobs.Root.class);
    server =
        new RecipeServer(
            proxy.address(),
            new RecipeServer.Application(
                "jobs", classes, List.of(), ShopOnPostgres.DRIVER, this::adjust, "/orders"));
  }

  private String adjust(String commands) {
    return ShopOnPostgres.adjust(commands, database)
        .replace("XATransaction queues", "XATransaction --property requestTimeout=20000 queues");
  }

  @Test
  void serverIsKilled_atEachStepOfTheCommit_rowsJobsAndResultsAgree() {
    List<Blocked> all = Stream.of(CommitPoint.values()).map(Blocked::at).toList();
    all.forEach(this::begin);
    Eventually.holds(
        () -> "all are blocked, not " + proxy.held(),
        SETTLED,
        () -> proxy.held() == 4 * all.size());
    for (Blocked orders : all) {
      assertThat(job(orders.jobFirst()).status()).as("%s", orders).isEqualTo(404);
      assertThat(job(orders.booked()).string("state")).as("%s", orders).isEqualTo("running");
      node.api().post(1, path(orders.cancelled()) + "/cancel", "{}").ok();
    }

    server.kill();
    proxy.release();
    server.start();

    Eventually.holds("recovery has finished", SETTLED, this::nothingIsPrepared);
    all.forEach(this::assertRecovered);
  }

  private void begin(Blocked orders) {
    String inSubmit = orders.point().name();
    String inBean = "hold-" + inSubmit.toLowerCase(Locale.ROOT);
    order(orders.rowFirst(), inSubmit);
    order(orders.jobFirst(), inSubmit);
    order(orders.booked(), inBean);
    order(orders.cancelled(), inBean);
  }

  private void order(int id, String note) {
    CompletableFuture.runAsync(
        () -> server.api(SETTLED).post(1, "/orders/" + id + "/" + note, ""),
        Thread::startVirtualThread);
  }

  private boolean nothingIsPrepared() {
    return database.number("select count(*) from pg_prepared_xacts") == 0
        && node.api().get(1, "/transactions").ok().json().getJsonArray("transactions").isEmpty();
  }

  private void assertRecovered(Blocked orders) {
    if (orders.point().isDecided()) {
      List.of(orders.rowFirst(), orders.jobFirst(), orders.booked(), orders.cancelled())
          .forEach(id -> assertBookedBy(1, id));
      return;
    }
    for (int id : List.of(orders.rowFirst(), orders.jobFirst())) {
      assertThat(database.numbers("select id from orders where id = " + id)).isEmpty();
      assertThat(job(id).status()).as("job %d", id).isEqualTo(404);
    }
    assertBookedBy(2, orders.booked());
    awaitState(orders.cancelled(), "cancelled");
    assertThat(bookings(orders.cancelled())).isEmpty();
  }

  private void assertBookedBy(long attempt, int id) {
    awaitState(id, "succeeded");
    assertThat(job(id).string("result")).as("result of %d", id).startsWith(attempt + " ");
    assertThat(bookings(id)).as("bookings of %d", id).containsExactly(attempt);
  }

  private void awaitState(int id, String state) {
    Eventually.holds(
        () -> state + ", not " + job(id).text(),
        SETTLED,
        () -> job(id).ok().string("state").equals(state));
  }

  private List<Long> bookings(int id) {
    return database.numbers("select attempt from bookings where id = " + id);
  }

  private Answer job(int id) {
    return node.api().get(1, path(id));
  }

  private static String path(int id) {
    return "/job/" + BookingJobs.QUEUE + "/" + id;
  }
}
