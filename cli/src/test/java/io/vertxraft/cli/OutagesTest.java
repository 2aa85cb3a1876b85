package io.vertxraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Test;

/** What went wrong, when nobody looked. */
class OutagesTest extends LiveStory {
  private static final String STORY =
      "No writes for 634 ms: n3, the leader of term 7, was closed. n2 won term 8.";

  private static JsonObject outage(Long toMs) {
    return new JsonObject()
        .put("fromMs", 1_785_000_000_000L)
        .put("toMs", toMs)
        .put("durationMs", 634)
        .put("headline", "No writes for 634 ms: n3, the leader of term 7, was closed")
        .put("text", STORY);
  }

  private void console(String query, JsonObject... outages) {
    JsonArray all = new JsonArray();
    for (JsonObject outage : outages) {
      all.add(outage);
    }
    console.on("api/v1/outages?limit=" + query, new JsonObject().put("outages", all));
  }

  @Test
  void why_reports_the_last_one_in_one_line() {
    console("1", outage(1_785_000_000_634L));

    assertThat(raftctl("why")).isZero();
    assertThat(out()).endsWith(": " + STORY + System.lineSeparator()).hasLineCount(1);
  }

  @Test
  void an_outage_that_lasts_is_reported_by_the_exit_code() {
    console("1", outage(null));
    console("20", outage(null), outage(5L));

    assertThat(raftctl("why")).isEqualTo(3);
    assertThat(raftctl("outages")).isEqualTo(3);
    assertThat(out()).contains("START", "634 ms  No writes for 634 ms: n3").hasLineCount(3);
  }

  @Test
  void a_healthy_group_has_no_outages() {
    console("1");
    console("5");

    assertThat(raftctl("why")).isZero();
    assertThat(out()).startsWith("No outage is known.");
    assertThat(raftctl("outages", "--limit", "5")).isZero();
    assertThat(out()).startsWith("No outage is known.");
  }
}
