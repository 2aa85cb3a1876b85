package io.vertxraft.console.impl.http;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.console.RaftConsoleOptions;
import io.vertxraft.console.impl.cluster.HistoryRing;
import io.vertxraft.console.impl.cluster.HistoryRing.Moment;
import io.vertxraft.console.impl.cluster.MemberPoller;
import io.vertxraft.console.impl.cluster.OutageLog;
import io.vertxraft.console.impl.cluster.OutageSpans;
import io.vertxraft.console.impl.outage.Outage;
import io.vertxraft.console.impl.text.WrongParameter;
import java.util.List;

/** The history routes. */
final class HistoryRoutes {
  private static final int FRAMES_DEFAULT = 120;
  private static final int FRAMES_MAX = 600;

  /** This many missed samples count as a gap in the history. */
  private static final int GAP_SAMPLES = 4;

  private final ConsoleImpl console;

  HistoryRoutes(ConsoleImpl console) {
    this.console = console;
  }

  /** {@code history}, and {@code history?at=}. */
  void overviewOrMoment(RoutingContext request) {
    try {
      if (QueryParameters.has(request, "at")) {
        moment(request, QueryParameters.number(request, "at", 0, 0, Long.MAX_VALUE));
      } else {
        overview(request, from(request), to(request));
      }
    } catch (WrongParameter wrong) {
      Responses.badRequest(request, wrong);
    }
  }

  private static long from(RoutingContext request) {
    return QueryParameters.number(request, "fromMs", 0, 0, Long.MAX_VALUE);
  }

  private static long to(RoutingContext request) {
    return QueryParameters.number(request, "toMs", Long.MAX_VALUE, 0, Long.MAX_VALUE);
  }

  private void overview(RoutingContext request, long fromMs, long toMs) {
    console.ask(request, () -> overview(fromMs, toMs), body -> Responses.json(request, 200, body));
  }

  private JsonObject overview(long fromMs, long toMs) {
    RaftConsoleOptions options = console.setup().options();
    HistoryRing history = console.history();
    List<Moment> moments = history.between(fromMs, toMs);
    JsonArray times = new JsonArray();
    moments.forEach(moment -> times.add(moment.timeMs()));
    long nowMs = System.currentTimeMillis();
    List<Outage> outages = console.outages().reports();
    JsonArray spans =
        moments.isEmpty()
            ? new JsonArray()
            : OutageSpans.with(
                HistoryRing.spans(moments, gapMs()),
                moments,
                outages,
                moments.get(0).timeMs(),
                nowMs);
    JsonArray summaries = new JsonArray();
    outages.forEach(outage -> summaries.add(OutageLog.summary(outage, nowMs)));
    return new JsonObject()
        .put("epoch", console.epoch())
        .put("seenFrom", console.node().nodeId())
        .put("timeMs", nowMs)
        .put("recording", console.isSampling() && options.getHistoryMs() > 0)
        .put("recordAlways", options.isRecordAlways())
        .put("bytes", history.bytes())
        .put("bytesMax", options.getHistoryBytesMax())
        .put("historyMs", options.getHistoryMs())
        .put("firstMs", history.firstMs())
        .put("lastMs", history.lastMs())
        .put("moments", times)
        .put("spans", spans)
        .put("outages", summaries)
        .put("eventsMax", options.getEventsMax())
        .put("events", console.events().between(fromMs, toMs));
  }

  private long gapMs() {
    long intervalMs = console.setup().options().getSampleIntervalMs();
    return Math.max(GAP_SAMPLES * intervalMs, intervalMs + MemberPoller.ANSWER_TIMEOUT_MS);
  }

  /** {@code series}. */
  void series(RoutingContext request) {
    SeriesQuery query;
    try {
      query = SeriesQuery.of(request);
    } catch (WrongParameter wrong) {
      Responses.badRequest(request, wrong);
      return;
    }
    console.ask(
        request, () -> query.answer(console.series()), body -> Responses.json(request, 200, body));
  }

  /** Returns the id of the outage at a time, or null. */
  private String outageAt(long atMs) {
    return console.outages().reports().stream()
        .filter(outage -> outage.fromMs() <= atMs && (outage.isOngoing() || atMs <= outage.toMs()))
        .map(Outage::id)
        .findFirst()
        .orElse(null);
  }

  /** A frame with its neighbours' timestamps and the preceding events. */
  private record Found(
      Moment moment,
      Long before,
      Long after,
      Long first,
      Long last,
      JsonArray events,
      String outageId) {}

  private void moment(RoutingContext request, long atMs) {
    console.ask(
        request,
        () -> {
          HistoryRing history = console.history();
          Moment moment = history.at(atMs);
          return moment == null
              ? null
              : new Found(
                  moment,
                  history.before(moment),
                  history.after(moment),
                  history.firstMs(),
                  history.lastMs(),
                  console.events().upTo(moment.timeMs(), ConsoleImpl.STATE_EVENTS_MAX),
                  outageAt(atMs));
        },
        found -> {
          if (found == null) {
            Responses.error(
                request,
                404,
                "no history is recorded: frames are kept only while a client is"
                    + " connected, unless the console option recordAlways is set");
          } else {
            Responses.json(request, 200, toJson(atMs, found));
          }
        });
  }

  private JsonObject toJson(long atMs, Found found) {
    return new JsonObject()
        .put("epoch", console.epoch())
        .put("atMs", atMs)
        .put("recorded", Math.abs(atMs - found.moment().timeMs()) <= gapMs() || atMs > found.last())
        .put("outageId", found.outageId())
        .put("timeMs", found.moment().timeMs())
        .put("previousMs", found.before())
        .put("nextMs", found.after())
        .put("firstMs", found.first())
        .put("lastMs", found.last())
        .put("frame", new JsonObject(found.moment().frame()).put("events", found.events()));
  }

  /** {@code history/frames}. */
  public void frames(RoutingContext request) {
    try {
      long fromMs = from(request);
      long toMs = to(request);
      int max = (int) QueryParameters.number(request, "max", FRAMES_DEFAULT, 1, FRAMES_MAX);
      console.ask(
          request,
          () -> HistoryRing.thinned(console.history().between(fromMs, toMs), max),
          moments -> Responses.jsonText(request, 200, frames(moments)));
    } catch (WrongParameter wrong) {
      Responses.badRequest(request, wrong);
    }
  }

  /** Concatenates the frames, which are already encoded. */
  private String frames(List<Moment> moments) {
    StringBuilder text = new StringBuilder("{\"epoch\":\"").append(console.epoch());
    text.append("\",\"frames\":[");
    for (int i = 0; i < moments.size(); i++) {
      text.append(i == 0 ? "" : ",").append(moments.get(i).frame());
    }
    return text.append("]}").toString();
  }
}
