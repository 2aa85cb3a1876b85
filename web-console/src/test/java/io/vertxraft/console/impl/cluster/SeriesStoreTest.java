package io.vertxraft.console.impl.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftStatus;
import io.vertxraft.console.impl.cluster.SeriesStore.Range;
import org.junit.jupiter.api.Test;

class SeriesStoreTest {
  private static final long HOUR_MS = 3_600_000;

  private final SeriesStore store = new SeriesStore();

  private JsonArray series(Range range, long nowMs) {
    return store.toJson(range, nowMs, name -> true).getJsonArray("series");
  }

  @Test
  void oneSpikeSurvivesForADayAndNoLonger() {
    for (long ms = 0; ms <= 30 * HOUR_MS; ms += 2_000) {
      store.add(ms, "latency", null, ms == 2 * HOUR_MS ? 7_000 : ms == 8 * HOUR_MS ? 900 : 5);
    }
    JsonObject day = series(Range.DAY, 30 * HOUR_MS).getJsonObject(0);

    assertThat(day.getJsonArray("max"))
        .hasSize(360)
        .containsOnly(5.0, 900.0)
        .containsOnlyOnce(900.0);
    assertThat(day.getJsonArray("min")).containsOnly(5.0);
    assertThat(series(Range.HOUR, 30 * HOUR_MS).getJsonObject(0).getJsonArray("max"))
        .containsOnly(5.0);
  }

  @Test
  void gapsAndUnknownValuesAreNull() {
    store.add(HOUR_MS, "cpu", "n1", 3);
    store.add(HOUR_MS + 2_000, "cpu", "n1", -1);

    assertThat(series(Range.MINUTES, HOUR_MS + 4_000).getJsonObject(0).getJsonArray("mean"))
        .endsWith(null, 3.0, null, null);
    assertThat(series(Range.MINUTES, 2 * HOUR_MS)).isEmpty();
  }

  @Test
  void seriesOfFormerMembersMakeWayForNewOnes() {
    for (int i = 0; i < 2 * SeriesStore.SERIES_MAX; i++) {
      store.add(HOUR_MS, "term", null, 1);
      store.add(HOUR_MS, "cpu", "n" + i, 1);
    }

    assertThat(series(Range.MINUTES, HOUR_MS)).hasSize(SeriesStore.SERIES_MAX);
    assertThat(store.toJson(Range.MINUTES, HOUR_MS, "term"::equals).getJsonArray("series"))
        .hasSize(1);
  }

  @Test
  void theWriteRateIsNotMeasuredAcrossLeaders() {
    WriteRate rate = new WriteRate();

    assertThat(rate.see(new RaftStatus().setTimeMs(0).setCommandsApplied(100))).isNull();
    assertThat(rate.see(new RaftStatus().setTimeMs(2_000).setCommandsApplied(400))).isEqualTo(150);
    assertThat(rate.see(new RaftStatus().setTerm(1).setTimeMs(4_000).setCommandsApplied(9_000)))
        .isNull();
  }
}
