package io.vertxraft.console.impl.cluster;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.console.ClusterHealth;
import io.vertxraft.console.impl.cluster.HistoryRing.Moment;
import io.vertxraft.console.impl.outage.Outage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Inserts leaderless periods into the history's spans with millisecond precision, because most end
 * before the next frame is sampled.
 */
public final class OutageSpans {
  private OutageSpans() {}

  /**
   * Returns the spans with the outages inserted.
   *
   * @param spans the result of {@link HistoryRing#spans}
   * @param moments the frames behind the spans
   * @param outages reports, in any order
   * @param fromMs the start of the history
   * @param nowMs the end of an ongoing outage
   */
  public static JsonArray with(
      JsonArray spans, List<Moment> moments, List<Outage> outages, long fromMs, long nowMs) {
    List<JsonObject> parts = new ArrayList<>();
    spans.forEach(span -> parts.add((JsonObject) span));
    for (Outage outage : outages) {
      long endMs = outage.isOngoing() ? nowMs : outage.toMs();
      if (outage.kind() == Outage.Kind.NO_LEADER && endMs >= fromMs) {
        cut(parts, moments, Math.max(fromMs, outage.fromMs()), endMs);
        parts.add(gap(outage, Math.max(fromMs, outage.fromMs()), endMs));
      }
    }
    parts.sort(Comparator.comparingLong(span -> span.getLong("fromMs")));
    return new JsonArray(parts);
  }

  private static JsonObject gap(Outage outage, long fromMs, long toMs) {
    return new JsonObject()
        .put("fromMs", fromMs)
        .put("toMs", toMs)
        .put("health", ClusterHealth.NO_LEADER.name())
        .put("leaderId", null)
        .put("term", outage.term())
        .put("frames", 0)
        .put("headline", outage.headline())
        .put("outageId", outage.id());
  }

  /** Removes a time range from the spans, splitting a span if necessary. */
  private static void cut(List<JsonObject> parts, List<Moment> moments, long fromMs, long toMs) {
    for (JsonObject span : List.copyOf(parts)) {
      long spanFromMs = span.getLong("fromMs");
      long spanToMs = span.getLong("toMs");
      if (spanToMs <= fromMs || spanFromMs >= toMs) {
        continue;
      }
      parts.remove(span);
      if (spanFromMs < fromMs) {
        parts.add(part(span, moments, spanFromMs, fromMs));
      }
      if (spanToMs > toMs) {
        parts.add(part(span, moments, toMs, spanToMs));
      }
    }
  }

  private static JsonObject part(JsonObject span, List<Moment> moments, long fromMs, long toMs) {
    long frames = moments.stream().filter(m -> m.timeMs() >= fromMs && m.timeMs() <= toMs).count();
    return span.copy().put("fromMs", fromMs).put("toMs", toMs).put("frames", frames);
  }
}
