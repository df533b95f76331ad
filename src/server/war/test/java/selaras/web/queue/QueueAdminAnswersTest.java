package selaras.web.queue;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import selaras.queue.QueueStats;
import selaras.queue.discard.Discards;
import selaras.web.http.JsonAnswer;

class QueueAdminAnswersTest {
  @Test
  void stats_allFiguresInOrder_andRatesInTenths() {
    var stats =
        new QueueStats(
            1,
            2,
            3,
            4,
            5,
            6,
            7,
            8,
            9,
            11,
            12,
            0.04,
            0.16,
            10,
            QueueStats.Pacing.NONE,
            QueueStats.History.NONE,
            QueueStats.Running.NONE,
            Discards.NONE);
    assertThat(QueueAdminAnswers.stats(new JsonAnswer(), "orders", stats).text())
        .isEqualTo(
            "{\"depth\":1,\"in_flight\":2,\"delayed\":3,\"waiting\":4,\"dead\":5,"
                + "\"oldest_age_ms\":6,\"produced\":7,\"delivered\":8,\"acknowledged\":9,\"expired\":11,\"dropped\":12,"
                + "\"produced_per_second\":0.0,\"delivered_per_second\":0.2,"
                + "\"acknowledged_per_second\":10.0}");
  }
}
