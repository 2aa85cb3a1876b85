package io.vertxraft.console.impl.outage;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.RaftEvent;
import io.vertxraft.RaftEventType;
import io.vertxraft.RaftRole;
import io.vertxraft.console.impl.outage.MajorityLoss.Loss;
import io.vertxraft.console.impl.outage.Outage.Commands;
import io.vertxraft.console.impl.outage.Outage.Kind;
import io.vertxraft.impl.event.EventCodes;
import io.vertxraft.impl.event.WriteCounts;
import io.vertxraft.impl.quorum.VoterSets;
import io.vertxraft.impl.text.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds the periods without a leader and writes a report for each. */
final class LeaderGaps {
  /** Command outcomes are reported up to this long after a new leader is ready. */
  private static final long OUTCOMES_MS = 4_000;

  private static final long AFTER_MS = 60_000;

  /** Nodes that stop within this time of the leader have stopped together with it. */
  private static final long TOGETHER_MS = 3_000;

  /**
   * The tenure of a leader that has served.
   *
   * @param wonMs when the member was elected
   * @param readyMs when it could serve; {@code wonMs} if no event reports it
   * @param planned whether only transfers lie between the previous such leader and this one
   */
  private record Reign(long term, String leader, long wonMs, long readyMs, boolean planned) {}

  private final Evidence evidence;
  private final List<Reign> reigns = new ArrayList<>();

  /** Whether the latest winner has replaced a lost leader, but does not serve yet. */
  private boolean awaitsReadiness;

  private LeaderGaps(Evidence evidence) {
    this.evidence = evidence;
  }

  static List<Outage> of(Evidence evidence, boolean leaderless) {
    LeaderGaps gaps = new LeaderGaps(evidence);
    gaps.findReigns();
    List<Outage> outages = new ArrayList<>();
    for (int i = 0; i < gaps.reigns.size(); i++) {
      Reign before = gaps.reigns.get(i);
      Reign next = i + 1 < gaps.reigns.size() ? gaps.reigns.get(i + 1) : null;
      Outage outage =
          next == null
              ? gaps.lasting(before, leaderless || gaps.awaitsReadiness)
              : gaps.between(before, next);
      if (outage != null) {
        outages.add(outage);
      }
    }
    return outages;
  }

  private void findReigns() {
    NavigableMap<Long, RaftEvent> won = new TreeMap<>();
    Map<Long, Long> ready = new TreeMap<>();
    Map<Long, Boolean> planned = new TreeMap<>();
    for (RaftEvent event : evidence.events()) {
      if (event.getType() == RaftEventType.LEADER_READY) {
        ready.putIfAbsent(event.getTerm(), event.getTimeMs());
      } else if (event.getType() == RaftEventType.LEADER_CHANGED && event.getLeaderId() != null) {
        // Any member's report counts, because the leader's own events may be unavailable.
        won.putIfAbsent(event.getTerm(), event);
      } else if (event.getType() == RaftEventType.ROLE_CHANGED
          && event.getRole() == RaftRole.CANDIDATE) {
        planned.merge(event.getTerm(), EventCodes.isPlannedElection(event), Boolean::logicalOr);
      }
    }
    boolean isPlanned = true;
    for (RaftEvent win : won.values()) {
      long term = win.getTerm();
      isPlanned &= planned.getOrDefault(term, false);
      // The lack of a readiness event counts only where the winner's own events are known.
      List<RaftEvent> own = ready.containsKey(term) ? List.of() : leaderChangesOfWinner(win);
      boolean hasEndedUnready = own.size() > 1 && own.get(1).getLeaderId() == null;
      awaitsReadiness = own.size() == 1 && term == won.lastKey() && !isPlanned;
      if (!hasEndedUnready && !awaitsReadiness) {
        long readyMs = Math.max(win.getTimeMs(), ready.getOrDefault(term, win.getTimeMs()));
        reigns.add(new Reign(term, win.getLeaderId(), win.getTimeMs(), readyMs, isPlanned));
        isPlanned = true;
      }
    }
  }

  /**
   * Returns the winner's own event of its win, and its next change of leader, if they are known.
   */
  private List<RaftEvent> leaderChangesOfWinner(RaftEvent win) {
    return evidence.by(win.getLeaderId(), win.getTimeMs(), Long.MAX_VALUE).stream()
        .filter(event -> event.getType() == RaftEventType.LEADER_CHANGED)
        .dropWhile(event -> event.getTerm() != win.getTerm() || event.getLeaderId() == null)
        .limit(2)
        .toList();
  }

  /** Returns each member's last report of losing this leader, up to {@code untilMs}. */
  private Map<String, RaftEvent> losses(Reign lost, long untilMs) {
    Map<String, RaftEvent> losses = new LinkedHashMap<>();
    for (RaftEvent event : evidence.of(RaftEventType.LEADER_CHANGED, lost.wonMs(), untilMs)) {
      if (lost.leader().equals(event.getPeerId()) && event.getLeaderId() == null) {
        losses.put(event.getNodeId(), event);
      } else if (event.getLeaderId() != null && event.getTerm() == lost.term()) {
        // The member has regained contact with the leader.
        losses.remove(event.getNodeId());
      }
    }
    // Learners matter only as observers, when no voter has reported.
    Map<String, RaftEvent> ofVoters = new LinkedHashMap<>(losses);
    ofVoters.keySet().removeIf(id -> !voters(losses.get(id)).voters().contains(id));
    return ofVoters.isEmpty() ? losses : ofVoters;
  }

  private VoterSets voters(RaftEvent loss) {
    return evidence.votersAt(loss.getTimeMs());
  }

  /**
   * Returns when writes stopped: when the leader and the followers that still heard it were no
   * longer a quorum. Members without a report may have failed earlier.
   */
  private long silentMs(Reign lost, Map<String, RaftEvent> losses) {
    List<RaftEvent> latestFirst = new ArrayList<>(losses.values());
    latestFirst.sort(Comparator.comparingLong(loss -> -Pause.heardMs(evidence, loss)));
    VoterSets voters = voters(latestFirst.get(0));
    List<String> hearing = new ArrayList<>(List.of(lost.leader()));
    long heardMs = 0;
    for (RaftEvent loss : latestFirst) {
      hearing.add(loss.getNodeId());
      heardMs = Pause.heardMs(evidence, loss);
      if (voters.tally(hearing).isQuorum()) {
        break;
      }
    }
    return heardMs;
  }

  private Outage between(Reign before, Reign next) {
    Map<String, RaftEvent> losses = losses(before, next.readyMs());
    Loss others =
        next.planned()
            ? null
            : MajorityLoss.of(evidence, before.leader(), before.wonMs(), next.readyMs(), losses);
    if (others != null) {
      return report(before, next, losses, others.cause().sinceMs(), others);
    }
    if (losses.isEmpty()) {
      // Nobody has witnessed the loss, but the leader's restart proves it.
      Long aliveMs =
          Downtime.leaderAliveMs(evidence, before.leader(), before.wonMs(), next.readyMs());
      return aliveMs == null ? null : report(before, next, losses, aliveMs, null);
    }
    long silentMs = silentMs(before, losses);
    // A transfer caused by a stalled disk is an outage, because writes had already stopped.
    boolean harmless =
        next.planned() && !LossCause.hadSlowDisk(evidence, before.leader(), silentMs);
    return harmless ? null : report(before, next, losses, silentMs, null);
  }

  /** Returns the ongoing outage if the last leader is lost and has no successor; otherwise null. */
  private Outage lasting(Reign last, boolean leaderless) {
    Map<String, RaftEvent> losses = losses(last, Long.MAX_VALUE);
    Loss gone = MajorityLoss.of(evidence, last.leader(), last.wonMs(), Long.MAX_VALUE, losses);
    if (gone != null && leaderless) {
      return report(last, null, losses, gone.cause().sinceMs(), gone);
    }
    if (losses.isEmpty()) {
      Long aliveMs = Downtime.leaderAliveMs(evidence, last.leader(), last.wonMs(), Long.MAX_VALUE);
      return aliveMs == null || !leaderless ? null : report(last, null, losses, aliveMs, null);
    }
    long silentMs = silentMs(last, losses);
    VoterSets voters = evidence.votersAt(silentMs);
    List<String> following = new ArrayList<>(voters.voters());
    following.removeAll(losses.keySet());
    return leaderless || !voters.tally(following).isQuorum()
        ? report(last, null, losses, silentMs, null)
        : null;
  }

  /** Describes the loss of the leader, with the further failures that prevented an election. */
  private Loss leaderLoss(
      Reign before, Map<String, RaftEvent> losses, long silentMs, long untilMs) {
    String leader = before.leader();
    long noticedMs =
        losses.values().stream().mapToLong(RaftEvent::getTimeMs).min().orElse(silentMs);
    Silence silence = new Silence(silentMs, Math.max(0, noticedMs - silentMs), untilMs);
    LossCause cause = LossCause.of(evidence, leader, silence, losses.values());
    List<String> down = new ArrayList<>(List.of(leader));
    VoterSets voters = evidence.votersAt(silentMs);
    List<String> missing = MissingVoters.of(evidence, voters, leader, losses, silence);
    List<String> paused = MissingVoters.paused(evidence, voters, leader, losses, silence);
    boolean isWitnessed = paused.isEmpty() || missing.isEmpty();
    if (!isWitnessed && !cause.isRecorded()) {
      String undated = cause.text() + " at an unknown time";
      cause = new LossCause(OutageCause.PAUSED, undated, silentMs, paused.get(0));
    }
    StringBuilder text = new StringBuilder(cause.text());
    for (String id : missing) {
      down.add(id);
      text.append(format("; %s %s", id, LossCause.of(evidence, id, silence, List.of()).text()));
    }
    return new Loss(
        new LossCause(cause.cause(), text.toString(), cause.sinceMs(), cause.culprit()),
        down,
        isWitnessed);
  }

  /**
   * Writes the report.
   *
   * @param known the loss of the leader's quorum, or null if the leader itself was lost
   */
  private Outage report(
      Reign before, Reign next, Map<String, RaftEvent> losses, long silentMs, Loss known) {
    long untilMs = next == null ? Long.MAX_VALUE : next.readyMs();
    Loss loss = known != null ? known : leaderLoss(before, losses, silentMs, untilMs);
    LossCause cause = loss.cause();
    List<String> voters = evidence.votersAt(silentMs).voters();
    Downtime downtime = Downtime.of(evidence, voters, silentMs, untilMs);
    boolean allDown = downtime != null && downtime.fromMs() - silentMs <= TOGETHER_MS;
    long fromMs =
        allDown && losses.isEmpty() && known == null
            ? downtime.fromMs()
            : Math.min(silentMs, cause.sinceMs());
    String what =
        allDown
            ? "all nodes were down " + downtime.period()
            : format(
                "%s%s, the leader of term %d, %s",
                known == null && loss.down().size() > 1 ? "the quorum was lost: " : "",
                before.leader(),
                before.term(),
                cause.text());
    String gap =
        next == null
            ? "No leader since "
            : "No writes for " + Phrases.duration(untilMs - fromMs) + ": ";
    List<OutageSentence> story = new ArrayList<>();
    story.add(new OutageSentence(gap + what, fromMs, before.leader()));
    if (next != null && next.planned()) {
      String text = format("%s transferred leadership to %s", before.leader(), next.leader());
      story.add(new OutageSentence(text, next.wonMs(), before.leader()));
    } else if (loss.isWitnessed() && !allDown) {
      noticed(losses, silentMs, story);
    }
    if (downtime != null && !allDown) {
      story.add(
          new OutageSentence("All nodes were down " + downtime.period(), downtime.fromMs(), null));
    }
    Commands commands = Commands.NONE;
    if (next != null) {
      tookOver(next, story);
      commands = commands(before, next, story);
      if (known == null && !allDown) {
        cameBack(before, next, cause, story);
      }
    }
    return new Outage(
        Kind.NO_LEADER,
        fromMs,
        next == null ? Outage.ONGOING : untilMs,
        allDown ? OutageCause.ALL_DOWN : cause.cause(),
        allDown || cause.cause() == OutageCause.UNKNOWN ? null : cause.culprit(),
        before.leader(),
        next == null ? null : next.leader(),
        next == null ? before.term() : next.term(),
        commands,
        story,
        around(fromMs, next == null ? fromMs + AFTER_MS : next.readyMs() + OUTCOMES_MS),
        allDown ? voters : loss.down());
  }

  private List<RaftEvent> around(long fromMs, long toMs) {
    return List.copyOf(evidence.during(fromMs - 1_000, toMs));
  }

  private static void noticed(
      Map<String, RaftEvent> losses, long silentMs, List<OutageSentence> story) {
    losses.values().stream()
        .min(Comparator.comparingLong(RaftEvent::getTimeMs))
        .ifPresent(
            first ->
                story.add(
                    new OutageSentence(
                        format(
                            "%s detected the failure first, after %s",
                            first.getNodeId(), Phrases.duration(first.getTimeMs() - silentMs)),
                        first.getTimeMs(),
                        first.getNodeId())));
  }

  /** Returns the votes that decided an election, as the winner recorded them or else by time. */
  private List<String> votes(Reign won) {
    List<RaftEvent> ofTerm = evidence.ofTerm(won.term());
    return ofTerm.stream()
        .map(EventCodes::votes)
        .filter(Objects::nonNull)
        .findFirst()
        .orElseGet(
            () ->
                ofTerm.stream()
                    .filter(e -> e.getType() == RaftEventType.VOTED && e.getTimeMs() <= won.wonMs())
                    .filter(e -> won.leader().equals(e.getPeerId()))
                    .map(RaftEvent::getNodeId)
                    .filter(voter -> !voter.equals(won.leader()))
                    .distinct()
                    .sorted()
                    .toList());
  }

  private void tookOver(Reign next, List<OutageSentence> story) {
    List<String> voters = votes(next);
    String votes =
        voters.isEmpty()
            ? ""
            : format(" with the vote%s of %s", voters.size() == 1 ? "" : "s", Words.list(voters));
    story.add(
        new OutageSentence(
            format("%s won term %d%s", next.leader(), next.term(), votes),
            next.wonMs(),
            next.leader()));
  }

  private Commands commands(Reign before, Reign next, List<OutageSentence> story) {
    long toMs = next.readyMs();
    WriteCounts counts = WriteCounts.NONE;
    Set<String> members = new TreeSet<>();
    for (RaftEvent event :
        evidence.of(RaftEventType.COMMANDS_DELAYED, before.readyMs(), toMs + OUTCOMES_MS)) {
      // An event without the term is from a release that counts attempts.
      long ledTerm = Phrases.number(event, WriteCounts.LED_TERM);
      if (ledTerm > before.term() && ledTerm <= next.term()) {
        counts = counts.plus(WriteCounts.of(event.getDetails()));
        members.add(event.getNodeId());
      }
    }
    if (!members.isEmpty()) {
      String text =
          format("While %s knew no leader, %s", Words.list(List.copyOf(members)), counts.text());
      story.add(new OutageSentence(text, toMs, null));
    }
    return new Commands(counts.waited(), counts.unknown(), counts.rejected());
  }

  private void cameBack(Reign before, Reign next, LossCause cause, List<OutageSentence> story) {
    if (before.leader().equals(next.leader())) {
      return;
    }
    for (RaftEvent event : evidence.by(before.leader(), cause.sinceMs() + 1, Long.MAX_VALUE)) {
      boolean follows =
          event.getType() == RaftEventType.LEADER_CHANGED
              && event.getLeaderId() != null
              && event.getTerm() >= next.term();
      if (follows) {
        story.add(
            new OutageSentence(
                format(
                    "%s rejoined after %s, as a follower",
                    before.leader(), Phrases.duration(event.getTimeMs() - cause.sinceMs())),
                event.getTimeMs(),
                before.leader()));
        return;
      }
    }
    story.add(
        new OutageSentence(before.leader() + " has not rejoined", next.readyMs(), before.leader()));
  }
}
