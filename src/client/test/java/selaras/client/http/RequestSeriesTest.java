package selaras.client.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import org.junit.jupiter.api.Test;

final class RequestSeriesTest {
  private long nanos;
  private final RequestSeries series = new RequestSeries(() -> nanos);

  @Test
  void begin_usesASeriesAgainOnlyAfterItsCallHasEnded() {
    RequestSeries.Id open = series.begin();
    RequestSeries.Id ended = series.begin();
    series.end(ended);

    assertThat(ended.series()).isNotEqualTo(open.series());
    assertThat(series.begin()).isEqualTo(new RequestSeries.Id(ended.series(), 2));
    assertThat(series.begin().series()).isNotIn(open.series(), ended.series());
  }

  @Test
  void begin_afterALongPause_beginsANewSeries() {
    RequestSeries.Id old = series.begin();
    series.end(old);
    nanos += RequestSeries.IDLE.toNanos() + 1;

    assertThat(series.begin().series()).isNotEqualTo(old.series());
  }

  @Test
  void ownId_isInTheBodyOrElseInTheQuery() {
    JsonObject body = new JsonObject();
    ApiCall empty = ApiCall.post("/a", body).withRequestId().withOwnId("x");
    body.addProperty("b", 1);

    assertThat(empty.body()).isEqualTo("{\"request_id\":\"x\"}");
    assertThat(ApiCall.post("/a", body).withRequestId().withOwnId("x").body())
        .isEqualTo("{\"b\":1,\"request_id\":\"x\"}");
    assertThat(ApiCall.delete("/a?b=1").withRequestId().withOwnId("x").path())
        .isEqualTo("/a?b=1&request_id=x");
  }
}
