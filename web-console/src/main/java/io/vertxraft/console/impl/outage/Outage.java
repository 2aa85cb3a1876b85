package io.vertxraft.console.impl.outage;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftEvent;
import java.util.List;

/**
 * The report of a period in which writes were blocked or slow. Times are in milliseconds since the
 * epoch, by the clock of the reporting member.
 *
 * @param kind the type of outage
 * @param fromMs the start; for {@link Kind#NO_LEADER}, when the leader was last in contact with a
 *     quorum
 * @param toMs the end, or {@link #ONGOING}; for {@link Kind#NO_LEADER}, when the new leader was
 *     ready
 * @param cause the cause, as far as the events reveal it
 * @param culprit the member that the cause refers to; null if there is none or it is unknown
 * @param leaderId the leader at the start
 * @param newLeaderId the leader at the end, or null
 * @param term the term in which the outage ended; the last leader's term if it is ongoing
 * @param commands the outcomes of commands during the outage
 * @param sentences the report's text, in order, starting with the headline
 * @param events the related events in causal order, with corrected times
 * @param down the voters whose absence caused the outage
 */
public record Outage(
    Kind kind,
    long fromMs,
    long toMs,
    OutageCause cause,
    String culprit,
    String leaderId,
    String newLeaderId,
    long term,
    Commands commands,
    List<OutageSentence> sentences,
    List<RaftEvent> events,
    List<String> down) {
  /** The {@link #toMs()} of an outage that has not ended. */
  public static final long ONGOING = -1;

  /** The types of outage. */
  public enum Kind {
    /** There was no leader, so writes were blocked. */
    NO_LEADER,
    /** Write latency was several times the baseline. */
    SLOW
  }

  /**
   * The outcomes of direct calls on the surviving members while they knew no leader. Clients retry,
   * so only the report's text mentions their calls, with a lower bound.
   *
   * @param waited the number that waited for a leader
   * @param unknown the number that ended with an unknown outcome
   * @param rejected a lower bound of those that were rejected, and perhaps retried
   */
  public record Commands(long waited, long unknown, long rejected) {
    /** No commands were affected. */
    public static final Commands NONE = new Commands(0, 0, 0);
  }

  /** Copies the lists. */
  public Outage {
    sentences = List.copyOf(sentences);
    events = List.copyOf(events);
    down = List.copyOf(down);
  }

  /** Creates a report that names no absent voters. */
  public Outage(
      Kind kind,
      long fromMs,
      long toMs,
      OutageCause cause,
      String culprit,
      String leaderId,
      String newLeaderId,
      long term,
      Commands commands,
      List<OutageSentence> sentences,
      List<RaftEvent> events) {
    this(
        kind,
        fromMs,
        toMs,
        cause,
        culprit,
        leaderId,
        newLeaderId,
        term,
        commands,
        sentences,
        events,
        List.of());
  }

  /** Returns an id that is the same in every member's reports, provided that their clocks agree. */
  public String id() {
    return format("%s-%d-%s", kind == Kind.SLOW ? "slow" : "outage", term, fromMs / 1_000);
  }

  /** Returns whether the outage has not ended. */
  public boolean isOngoing() {
    return toMs == ONGOING;
  }

  /** Returns the duration in milliseconds, up to {@code nowMs} if the outage is ongoing. */
  public long durationMs(long nowMs) {
    return Math.max(0, (isOngoing() ? nowMs : toMs) - fromMs);
  }

  /** Returns a one-sentence summary. */
  public String headline() {
    return sentences.get(0).text();
  }

  /** Returns the report as one paragraph, for a chat message or a log. */
  public String text() {
    return String.join(". ", sentences.stream().map(OutageSentence::text).toList()) + ".";
  }

  /** Returns the JSON form, in which {@code toMs} is null for an ongoing outage. */
  public JsonObject toJson(long nowMs) {
    JsonArray story = new JsonArray();
    sentences.forEach(sentence -> story.add(sentence.toJson()));
    JsonArray happened = new JsonArray();
    events.forEach(event -> happened.add(event.toJson()));
    return new JsonObject()
        .put("id", id())
        .put("kind", kind.name())
        .put("fromMs", fromMs)
        .put("toMs", isOngoing() ? null : toMs)
        .put("durationMs", durationMs(nowMs))
        .put("cause", cause.name())
        .put("culprit", culprit)
        .put("down", new JsonArray(down))
        .put("leaderId", leaderId)
        .put("newLeaderId", newLeaderId)
        .put("term", term)
        .put(
            "commands",
            new JsonObject()
                .put("waited", commands.waited())
                .put("unknown", commands.unknown())
                .put("rejected", commands.rejected()))
        .put("headline", headline())
        .put("text", text())
        .put("sentences", story)
        .put("events", happened);
  }
}
