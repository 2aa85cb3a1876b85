package io.vertxraft.console.impl.outage;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.RaftEvent;
import io.vertxraft.RaftEventType;
import io.vertxraft.RaftStage;
import io.vertxraft.console.impl.outage.Outage.Commands;
import io.vertxraft.console.impl.outage.Outage.Kind;
import io.vertxraft.impl.quorum.VoterSets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Finds the periods in which write latency was several times the baseline, and their causes. */
final class SlowTimes {
  /** Shorter periods are barely noticeable and are not reported. */
  private static final long SLOW_MS_MIN = 2_000;

  /** A slow period this close to an outage is part of the outage. */
  private static final long BESIDE_OUTAGE_MS = 3_000;

  /** Pauses explain slow writes if they make up at least this fraction of the period. */
  private static final double PAUSED_PART_MIN = 0.1;

  /** A cause may precede the detected slow period by up to this long. */
  private static final long BEFORE_MS = 3_000;

  /** A period in which commands were slow on one or more members. */
  private record Span(long fromMs, long toMs, long tookMs, long usualMs, String nodeId) {
    private boolean touches(Span other) {
      return fromMs <= other.toMs + BESIDE_OUTAGE_MS && other.fromMs <= toMs + BESIDE_OUTAGE_MS;
    }

    private Span with(Span other) {
      Span worse = other.tookMs > tookMs ? other : this;
      return new Span(
          Math.min(fromMs, other.fromMs),
          Math.max(toMs, other.toMs),
          worse.tookMs,
          worse.usualMs,
          worse.nodeId);
    }
  }

  /** The cause of a slow period; its text follows a colon in the report. */
  private record Cause(OutageCause cause, String culprit, String text, long atMs) {}

  private final Evidence evidence;

  private SlowTimes(Evidence evidence) {
    this.evidence = evidence;
  }

  static List<Outage> of(Evidence evidence, List<Outage> outages) {
    SlowTimes times = new SlowTimes(evidence);
    List<Outage> slow = new ArrayList<>();
    for (Span span : times.spans()) {
      boolean explained =
          outages.stream()
              .anyMatch(
                  o ->
                      o.fromMs() - BESIDE_OUTAGE_MS <= span.toMs()
                          && (o.isOngoing() || o.toMs() + BESIDE_OUTAGE_MS >= span.fromMs()));
      if (!explained && span.toMs() - span.fromMs() >= SLOW_MS_MIN) {
        slow.add(times.report(span));
      }
    }
    return slow;
  }

  private List<Span> spans() {
    List<Span> spans = new ArrayList<>();
    for (RaftEvent event : stages(RaftEventType.STAGE_NORMAL, RaftStage.NODE)) {
      spans.add(
          new Span(
              event.getTimeMs() - event.getDurationMs(),
              event.getTimeMs(),
              Phrases.number(event, "tookMs"),
              Phrases.number(event, "usualMs"),
              event.getNodeId()));
    }
    spans.sort(Comparator.comparingLong(Span::fromMs));
    List<Span> merged = new ArrayList<>();
    for (Span span : spans) {
      int last = merged.size() - 1;
      if (last >= 0 && merged.get(last).touches(span)) {
        merged.set(last, merged.get(last).with(span));
      } else {
        merged.add(span);
      }
    }
    return merged;
  }

  private List<RaftEvent> stages(RaftEventType type, RaftStage stage) {
    return evidence.of(type, Long.MIN_VALUE, Long.MAX_VALUE).stream()
        .filter(e -> e.getDetails() != null)
        .filter(e -> stage.name().equals(e.getDetails().getString("stage")))
        .toList();
  }

  private Outage report(Span span) {
    RaftEvent led = null;
    for (RaftEvent event : evidence.of(RaftEventType.LEADER_CHANGED, 0, span.toMs())) {
      led = event.getLeaderId() == null ? led : event;
    }
    String leader = led == null ? null : led.getLeaderId();
    Cause cause = cause(span, leader);
    List<OutageSentence> story = new ArrayList<>();
    story.add(
        new OutageSentence(
            format(
                "Writes took %s (normally %s) for %s: %s",
                Phrases.duration(span.tookMs()),
                Phrases.duration(span.usualMs()),
                Phrases.duration(span.toMs() - span.fromMs()),
                cause.text()),
            cause.atMs(),
            cause.culprit()));
    if (leader != null) {
      story.add(
          new OutageSentence(
              format("%s remained leader in term %d", leader, led.getTerm()),
              span.fromMs(),
              leader));
    }
    return new Outage(
        Kind.SLOW,
        span.fromMs(),
        span.toMs(),
        cause.cause(),
        cause.culprit(),
        leader,
        leader,
        led == null ? 0 : led.getTerm(),
        Commands.NONE,
        story,
        List.copyOf(evidence.during(span.fromMs() - BEFORE_MS, span.toMs() + BEFORE_MS)));
  }

  private Cause cause(Span span, String leader) {
    Cause ofLeader = leader == null ? null : ofMember(leader, span);
    if (ofLeader != null) {
      return ofLeader;
    }
    // A command also waits for the member that it was submitted to.
    Cause ofTeller = span.nodeId().equals(leader) ? null : ofMember(span.nodeId(), span);
    if (ofTeller != null) {
      return ofTeller;
    }
    // The leader waits only for the fastest quorum, so followers matter only if too many are slow.
    List<Cause> ofOthers = new ArrayList<>();
    VoterSets voters = evidence.votersAt(span.fromMs());
    for (String member : voters.voters()) {
      Cause found = member.equals(leader) ? null : ofMember(member, span);
      if (found != null) {
        ofOthers.add(found);
      }
    }
    int spare = voters.tally(voters.voters()).spare();
    if (ofOthers.size() > spare) {
      return ofOthers.get(0);
    }
    return new Cause(
        OutageCause.UNKNOWN,
        null,
        "no member reported a pause, slow disk or slow state machine that explains it",
        span.fromMs());
  }

  private Cause ofMember(String member, Span span) {
    long pausedMs = 0;
    long count = 0;
    RaftEvent longest = null;
    for (RaftEvent event : evidence.by(member, span.fromMs() - BEFORE_MS, span.toMs() + 6_000)) {
      if (event.getType() == RaftEventType.PAUSED) {
        pausedMs += event.getDurationMs();
        count += Math.max(1, Phrases.number(event, "count"));
        longest =
            longest == null || event.getDurationMs() > longest.getDurationMs() ? event : longest;
      }
    }
    if (longest != null && pausedMs >= PAUSED_PART_MIN * (span.toMs() - span.fromMs())) {
      return new Cause(
          OutageCause.PAUSED,
          member,
          format(
              "%s paused %s, for %s in total%s",
              member,
              Phrases.times(count),
              Phrases.duration(pausedMs),
              Phrases.because(Phrases.reason(longest))),
          Phrases.pausedFromMs(longest));
    }
    Cause disk = ofStage(member, span, RaftStage.LOG, OutageCause.DISK, "the disk of %s took %s");
    return disk != null
        ? disk
        : ofStage(
            member,
            span,
            RaftStage.STATE_MACHINE,
            OutageCause.STATE_MACHINE,
            "the state machine of %s took %s");
  }

  private Cause ofStage(
      String member, Span span, RaftStage stage, OutageCause cause, String words) {
    for (RaftEvent slow : stages(RaftEventType.STAGE_SLOW, stage)) {
      boolean then =
          slow.getTimeMs() >= span.fromMs() - BEFORE_MS && slow.getTimeMs() <= span.toMs();
      if (then && slow.getNodeId().equals(member)) {
        String took = Phrases.duration(Phrases.number(slow, "tookMs"));
        String usual = Phrases.duration(Phrases.number(slow, "usualMs"));
        return new Cause(
            cause,
            member,
            String.format(Locale.ROOT, words, member, took) + " instead of the usual " + usual,
            slow.getTimeMs());
      }
    }
    return null;
  }
}
