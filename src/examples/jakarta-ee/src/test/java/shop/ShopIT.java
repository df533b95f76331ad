package shop;

import static io.restassured.RestAssured.get;
import static io.restassured.RestAssured.given;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItems;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.restassured.RestAssured;
import io.restassured.http.ContentType;
import io.restassured.response.ValidatableResponse;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import selaras.client.Selaras;
import selaras.localnode.LocalNode;
import selaras.localnode.WithSelaras;

/** Runs the shop and the mail service against a real node, and uses them as a customer does. */
@WithSelaras
class ShopIT {
  static LocalNode node;

  @BeforeAll
  static void start(LocalNode shared) throws Exception {
    node = shared;
    try (ServerSocket free = new ServerSocket(0)) {
      RestAssured.port = free.getLocalPort();
    }
    Awaitility.setDefaultTimeout(Duration.ofMinutes(1));
    script("clean");
    script("start", "mail");
    script("start", "shop");
  }

  @AfterAll
  static void stop() throws Exception {
    script("down");
  }

  @Test
  void order_isBookedBilledAndMailed() {
    int id = order("tea").statusCode(200).extract().path("id");

    await().until(() -> steps("id == " + id), hasItems("ordered", "booked", "billed", "mailed"));
  }

  @Test
  void receipt_isTheResultOfAJob() {
    int id = order("tea").extract().path("id");

    get("/api/orders/" + id + "/receipt").then().body(equalTo("ann owes 450 cents for tea"));
  }

  @Test
  void eightOrders_forThreeTeapots_bookThree() {
    IntStream.range(0, 8).parallel().forEach(customer -> order("teapot").statusCode(200));

    await().until(() -> Collections.frequency(steps("item == 'teapot'"), "sold-out"), equalTo(5));
    assertEquals(3, Collections.frequency(steps("item == 'teapot'"), "booked"));
  }

  @Test
  void newPrice_replacesTheCachedOne() {
    order("coffee").body("cents", equalTo(700));

    given().contentType(ContentType.JSON).body("{\"cents\":750}").put("/api/prices/coffee");

    order("coffee").body("cents", equalTo(750));
  }

  @Test
  void unknownItem_isRefused() {
    order("cake").statusCode(400).body(equalTo("the shop does not sell cake"));
  }

  @Test
  void brokenJson_isRefused() {
    given().contentType(ContentType.JSON).body("{").post("/api/orders").then().statusCode(400);
  }

  @Test
  void schedule_makesAReport() {
    try (Selaras selaras = node.connect()) {
      selaras.schedules().runNow("daily-report");

      await().until(() -> selaras.queue("reports").statistics().depth() > 0);
    }
  }

  @Test
  void salesReport_showsProgress_andCanBeCancelled() {
    String kept = "/api/reports/" + given().post("/api/reports").path("id");
    String cancelled = "/api/reports/" + given().post("/api/reports").path("id");
    await().until(() -> get(cancelled).<Integer>path("percent") > 0);

    given().delete(cancelled).then().statusCode(200);

    await().until(() -> get(cancelled).<String>path("state"), equalTo("CANCELLED"));
    await().until(() -> get(kept).<String>path("text").startsWith("Orders booked"));
    get("/api/reports/unknown").then().statusCode(404);
  }

  private static ValidatableResponse order(String item) {
    String order = "{\"customer\":\"ann\",\"item\":\"%s\"}".formatted(item);
    return given().contentType(ContentType.JSON).body(order).post("/api/orders").then();
  }

  /** Returns the names of the steps of the orders that meet a condition. */
  private static List<String> steps(String condition) {
    return get("/api/orders").path("findAll { it.order." + condition + " }.steps.name.flatten()");
  }

  private static void script(String... arguments) throws Exception {
    ProcessBuilder script = new ProcessBuilder("bash", "shop.sh").redirectErrorStream(true);
    script.command().addAll(List.of(arguments));
    script.environment().put("JAVA_HOME", System.getProperty("java.home"));
    script.environment().put("SELARAS_NODES", node.address());
    script.environment().put("SHOP_PORT", String.valueOf(RestAssured.port));
    script.environment().put("SHOP_DATA", "target/test-data");
    Process process = script.start();
    process.getInputStream().transferTo(System.out);
    assertEquals(0, process.waitFor(), "the exit status of " + script.command());
  }
}
