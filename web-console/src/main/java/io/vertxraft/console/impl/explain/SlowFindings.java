package io.vertxraft.console.impl.explain;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.LatencyStatus;
import io.vertxraft.NodeState;
import io.vertxraft.PauseReason;
import io.vertxraft.ProcessStatus;
import io.vertxraft.RaftRole;
import io.vertxraft.RaftStage;
import io.vertxraft.RaftStatus;
import io.vertxraft.StageStatus;
import io.vertxraft.console.ClusterView;
import io.vertxraft.console.MemberReport;
import io.vertxraft.console.Sentence;
import io.vertxraft.console.Sentence.Severity;
import io.vertxraft.console.impl.outage.Phrases;
import io.vertxraft.impl.quorum.MemberCondition;
import io.vertxraft.impl.quorum.QuorumVerdict;
import io.vertxraft.impl.text.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Findings on process pauses, slow disks and slow state machines. Slow commands are appended to the
 * finding on their cause.
 */
final class SlowFindings {
  /** A pending write of this age is a finding; a healthy disk takes milliseconds. */
  static final long STALL_MS_MIN = 1_000;

  /** A p50 latency of this length is a finding, regardless of the baseline. */
  static final long SLOW_MS_MIN = 250;

  /** Pauses of this total length in the last 20 seconds are a finding. */
  static final long PAUSED_MS_MIN = 4_000;

  /** The lower threshold that applies while commands are slow. */
  private static final long PAUSED_MS_FELT = 1_000;

  /**
   * Slowness is expected for this long after a failover or start, because of backlog and warm-up.
   */
  private static final long SETTLED_MS = 15_000;

  /** Slowness without a known cause is a warning only after this long. */
  private static final long UNEXPLAINED_MS_MIN = 10_000;

  private final ClusterView view;

  private final QuorumVerdict verdict;

  private SlowFindings(ClusterView view, QuorumVerdict verdict) {
    this.view = view;
    this.verdict = verdict;
  }

  static void add(ClusterView view, QuorumVerdict verdict, List<Sentence> sentences) {
    sentences.addAll(new SlowFindings(view, verdict).find());
  }

  /**
   * Returns whether a follower is catching up, or has started so recently that its latencies still
   * include that. Its batches are then large, which says nothing about its disk or state machine.
   */
  static boolean isCatchingUp(QuorumVerdict verdict, MemberReport member) {
    RaftStatus status = member.status();
    long startTimeMs = status.getProcess().getStartTimeMs();
    boolean hasJustStarted = startTimeMs >= 0 && status.getTimeMs() - startTimeMs < SETTLED_MS;
    return status.getRole() != RaftRole.LEADER
        && (hasJustStarted
            || verdict
                .member(member.nodeId())
                .filter(judged -> judged.condition() == MemberCondition.CATCHING_UP)
                .isPresent());
  }

  /** Returns the ids of the members whose disks are so slow that they delay elections. */
  static List<String> slowDisks(ClusterView view) {
    return view.fresh().stream()
        .filter(
            member ->
                member.status().getOldestWriteAgeMs() >= STALL_MS_MIN
                    || isSlow(stage(member, RaftStage.LOG).getLatency()))
        .map(MemberReport::nodeId)
        .toList();
  }

  private List<Sentence> find() {
    boolean settled =
        view.claimant().filter(l -> l.status().getRoleSinceMs() >= SETTLED_MS).isPresent();
    Optional<MemberReport> waiting =
        running().stream()
            .filter(member -> settled && slowMs(member, RaftStage.NODE) > 0)
            .max(Comparator.comparingLong(member -> stage(member, RaftStage.NODE).getMeanMicros()));
    List<Sentence> causes = new ArrayList<>();
    // The leader is the most likely cause, so it comes first.
    String leader = view.claimant().map(MemberReport::nodeId).orElse(null);
    running().stream()
        .sorted(Comparator.comparing(member -> !member.nodeId().equals(leader)))
        .forEach(
            member -> {
              if (settled) {
                pauses(member, waiting.isPresent(), causes);
              }
              boolean hangs = member.status().getOldestWriteAgeMs() >= STALL_MS_MIN;
              if (hangs || !isCatchingUp(verdict, member)) {
                disk(member, causes);
                stateMachine(member, causes);
              }
            });
    // The leader's alarm explains commands that wait in its backlog.
    if (waiting.isEmpty() || verdict.backlog().isPresent()) {
      return causes;
    }
    StageStatus commands = stage(waiting.get(), RaftStage.NODE);
    String slow =
        format(
            "commands take %s (normally %s)",
            micros(commands.getMeanMicros()), micros(commands.getUsualMicros()));
    Sentence.Evidence evidence =
        Explainer.fact(waiting.get(), "for " + Words.duration(commands.getSlowMs()));
    if (causes.isEmpty()) {
      causes.add(
          Sentence.of(
              // A load spike alone slows commands temporarily.
              commands.getSlowMs() >= UNEXPLAINED_MS_MIN ? Severity.WARNING : Severity.INFO,
              "Commands" + slow.substring(8) + ", and no member reports a cause",
              evidence));
    } else {
      Sentence first = causes.get(0);
      List<Sentence.Evidence> facts = new ArrayList<>(first.evidence());
      facts.add(evidence);
      causes.set(0, new Sentence(first.severity(), first.text() + ", so " + slow, facts));
    }
    return causes;
  }

  private List<MemberReport> running() {
    return view.fresh().stream()
        .filter(member -> member.status().getState() == NodeState.RUNNING)
        .toList();
  }

  private static StageStatus stage(MemberReport member, RaftStage wanted) {
    return member.status().getStages().stream()
        .filter(stage -> stage.getStage() == wanted)
        .findFirst()
        .orElseGet(StageStatus::new);
  }

  private static long slowMs(MemberReport member, RaftStage stage) {
    return stage(member, stage).getSlowMs();
  }

  private static void pauses(MemberReport member, boolean felt, List<Sentence> found) {
    ProcessStatus process = member.status().getProcess();
    if (process.getPausedMs() >= (felt ? PAUSED_MS_FELT : PAUSED_MS_MIN)) {
      found.add(paused(member, process));
    }
  }

  private static Sentence paused(MemberReport member, ProcessStatus process) {
    PauseReason reason = process.getPauseReason();
    return Sentence.of(
        Severity.WARNING,
        format(
            "%s was paused for %s of the last 20 s%s",
            member.nodeId(), Words.duration(process.getPausedMs()), Phrases.because(reason)),
        Explainer.fact(
            member,
            format(
                "%s, the longest for %s",
                Words.count(process.getPauses(), "pause", "pauses"),
                Words.duration(process.getLongestPauseMs()))));
  }

  private static void disk(MemberReport member, List<Sentence> found) {
    RaftStatus status = member.status();
    StageStatus log = stage(member, RaftStage.LOG);
    if (status.getOldestWriteAgeMs() >= STALL_MS_MIN) {
      found.add(
          Sentence.of(
              Severity.WARNING,
              format(
                  "The disk of %s has not finished a write for %s",
                  member.nodeId(), Words.duration(status.getOldestWriteAgeMs())),
              Explainer.fact(
                  member,
                  Words.count(status.getWritesInFlight(), "write in flight", "writes in flight"))));
    } else if (log.getSlowMs() > 0) {
      found.add(slower(member, log, "The disk of %s takes %s per write (normally %s)"));
    } else if (isSlow(log.getLatency())) {
      found.add(slow(member, log, "The disk of %s is slow: p50 write latency is %s"));
    }
  }

  private static void stateMachine(MemberReport member, List<Sentence> found) {
    StageStatus applying = stage(member, RaftStage.STATE_MACHINE);
    if (applying.getSlowMs() > 0) {
      found.add(
          slower(member, applying, "The state machine of %s takes %s per batch (normally %s)"));
    } else if (isSlow(applying.getLatency())) {
      found.add(slow(member, applying, "The state machine of %s is slow: p50 batch latency is %s"));
    }
  }

  private static boolean isSlow(LatencyStatus latency) {
    return latency != null && latency.getP50Micros() >= SLOW_MS_MIN * 1_000;
  }

  private static Sentence slower(MemberReport member, StageStatus stage, String words) {
    return Sentence.of(
        Severity.WARNING,
        String.format(
            Locale.ROOT,
            words,
            member.nodeId(),
            micros(stage.getMeanMicros()),
            micros(stage.getUsualMicros())),
        Explainer.fact(member, "for " + Words.duration(stage.getSlowMs())));
  }

  private static Sentence slow(MemberReport member, StageStatus stage, String words) {
    LatencyStatus latency = stage.getLatency();
    return Sentence.of(
        Severity.WARNING,
        String.format(
            Locale.ROOT, words, member.nodeId(), Words.duration(latency.getP50Micros() / 1_000)),
        Explainer.fact(
            member,
            format(
                "%s, p99 %s",
                Words.count(latency.getCount(), "batch", "batches"),
                Words.duration(latency.getP99Micros() / 1_000))));
  }

  private static String micros(long micros) {
    return micros < 1_000 ? "under 1 ms" : Words.duration(micros / 1_000);
  }
}
