package io.vertxraft.runtime.health;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.Member;
import io.vertxraft.NodeState;
import io.vertxraft.RaftAlarm;
import io.vertxraft.consensus.Quorum;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.consensus.StrictRestart;
import io.vertxraft.impl.text.Words;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.events.Alarms;
import io.vertxraft.runtime.peers.CurrentMembers;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Raises the alarm of a missing leader, and explains why there is none. The thresholds are long
 * enough that an ordinary restart raises no alarm. Confined to the node's context.
 */
final class LeaderAlarm {
  private static final int LEADERLESS_TIMEOUTS = 10;

  /** Longer, because the members of a group may be started one at a time. */
  private static final int LEADERLESS_TIMEOUTS_AT_START = 30;

  /** Without a request nothing will elect a leader, so only an existing one is waited for. */
  private static final int LEADERLESS_TIMEOUTS_WITHOUT_GROUP = 1;

  /** A member that takes part in elections sends messages more often than this. */
  private static final int HEARD_TIMEOUTS = 4;

  /** A vote needs a write on the candidate, and then one on the voter. */
  private static final int SLOW_WRITES_PER_TIMEOUT = 4;

  private final MemberContext parts;
  private final RaftCore core;
  private final Alarms alarms;
  private final PeerContacts contacts;
  private final LongSupplier writeNanos;

  /** When a leader was last known; initially the member's start time. */
  private long ledAt;

  private boolean led;

  /** Creates the alarm of one member; {@code writeNanos} is the time of a write to its log. */
  LeaderAlarm(MemberContext parts, PeerContacts contacts, LongSupplier writeNanos) {
    this.parts = parts;
    this.core = parts.core();
    this.alarms = parts.alarms();
    this.contacts = contacts;
    this.writeNanos = writeNanos;
    this.ledAt = parts.scheduler().nanoTime();
  }

  /** Records that the member has a leader, although no check runs. */
  void led(long now) {
    ledAt = now;
  }

  /** Returns what an operator must do to create the group, or null unless it waits for that. */
  String bootstrapAdvice() {
    boolean waits =
        awaitsBootstrap() && CurrentMembers.state(parts.options(), core) == NodeState.RUNNING;
    return waits ? parts.bootstrap().advice() : null;
  }

  void check(long now) {
    String leader = core.witnesses().servingLeader();
    NodeState state = CurrentMembers.state(parts.options(), core);
    String ignored = parts.addresses().ignoredLeader();
    boolean isAlone = core.isLeader() && core.configuration().voters().size() == 1;
    alarms.report(
        RaftAlarm.OTHER_GROUP,
        isAlone && ignored != null
            ? format(
                "%s leads as the only voter, but its directory may be older than its group: %s with an"
                    + " empty directory",
                core.nodeId(), ignored)
            : null,
        "no unknown node claims to be a member");
    boolean expectsLeader =
        state == NodeState.RUNNING || (state == NodeState.WAITING && ignored != null);
    if (!expectsLeader || core.eligibility().isFenced()) {
      // A joining or removed member expects no leader, and a fenced one has its own alarm.
      ledAt = now;
    } else if (leader != null) {
      ledAt = now;
      led = true;
      alarms.clear(RaftAlarm.NO_LEADER, null, () -> leader + " leads");
    } else if (now - ledAt >= leaderlessTimeouts() * parts.electionTimeoutNanos()
        || alarms.isRaised(RaftAlarm.NO_LEADER)) {
      alarms.raise(
          RaftAlarm.NO_LEADER,
          null,
          ledAt,
          core.leaderId() == null
              ? "no leader is known, so writes are unavailable on this node: "
                  + (ignored != null && (state == NodeState.WAITING || core.handshake().isNew())
                      ? ignored
                      : whyNobodyLeads() + (ignored == null ? "" : ". " + ignored))
              : format(
                  "the witness %s leads, so writes are unavailable until a data member has caught up:"
                      + " start the data members. If all volumes were rolled back, start %1$s with an"
                      + " empty directory",
                  core.leaderId()));
    }
  }

  private int leaderlessTimeouts() {
    if (awaitsBootstrap() && !parts.bootstrap().isPending()) {
      return LEADERLESS_TIMEOUTS_WITHOUT_GROUP;
    }
    return led ? LEADERLESS_TIMEOUTS : LEADERLESS_TIMEOUTS_AT_START;
  }

  private boolean awaitsBootstrap() {
    return !parts.shared().isHosted() && core.bootstrap().awaitsPermit();
  }

  private String whyNobodyLeads() {
    if (core.handshake().isNew() && core.bootstrap().knowsOfGroup()) {
      return format(
          "the storage of %s is empty, and it has learned that its group exists, so it waits for that"
              + " group's leader: start the members that have data, and add %1$s if it was removed. If they are"
              + " no quorum, recover from one of them with `raftctl storage force-members`. To discard all data and create a"
              + " new group instead, stop all initial members and move their directories away",
          core.nodeId());
    }
    if (awaitsBootstrap()) {
      return parts.bootstrap().advice();
    }
    StrictRestart strict = core.handshake().strict();
    if (strict.isWaiting()) {
      return format(
          "restartCheck is STRICT, so %s waits for %s of %s: start or connect them. If they are lost,"
              + " and you accept the risk of a rolled-back volume, restart %1$s with restartCheck BEST_EFFORT",
          core.nodeId(),
          strict.isPending() ? "the answers" : "the entries",
          String.join(", ", strict.awaited()));
    }
    return whyElectionsFail();
  }

  private String whyElectionsFail() {
    List<Member> heard = new ArrayList<>();
    List<String> silent = new ArrayList<>();
    boolean isDiskSlow =
        writeNanos.getAsLong() >= parts.electionTimeoutNanos() / SLOW_WRITES_PER_TIMEOUT;
    for (Member member : CurrentMembers.of(parts.options(), core)) {
      String id = member.getNodeId();
      // Elections on slow disks pause for long, so only the transport can show that a peer is gone.
      if (id.equals(core.nodeId())
          || (isDiskSlow && contacts.trouble(id) == null)
          || contacts.hasHeard(id, HEARD_TIMEOUTS * parts.electionTimeoutNanos())) {
        heard.add(member);
      } else if (core.configuration().isVoter(id)) {
        String trouble = contacts.trouble(id);
        silent.add(trouble == null ? id : id + " (" + trouble + ")");
      }
    }
    Configuration configuration = core.configuration();
    if (core.bootstrap().isImported()) {
      return whyImportWaits(configuration);
    }
    String forgetful = membersWithoutMemory(heard);
    if (!forgetful.isEmpty()) {
      return format(
          "the storage directories of %s are empty or outdated, so these members cannot"
              + " vote until a leader has caught them up, and the other reachable members are"
              + " not a quorum: start %s, or restore the lost directories",
          forgetful, silent.isEmpty() ? "them" : String.join(", ", silent));
    }
    if (!Quorum.reached(configuration, id -> contains(heard, id))) {
      return format(
          "no contact with %s, and an election needs a majority of %d members; %s %s",
          String.join(", ", silent),
          configuration.voters().size(),
          "start them or check their connectivity to",
          core.nodeId());
    }
    if (core.eligibility().isDamaged()) {
      return core.nodeId()
          + " has lost log entries and cannot vote until a leader has restored them";
    }
    List<String> ahead = core.histories().awaited();
    if (!ahead.isEmpty()) {
      return format(
          "%s lacks entries that %s have committed, and votes only for a member that has them: start"
              + " those members%s, and if they report different histories, stop the wrong one",
          core.nodeId(),
          String.join(", ", ahead),
          silent.isEmpty() ? "" : " and the silent voters " + String.join(", ", silent));
    }
    if (heard.stream().allMatch(member -> member.getPriority() == 0)) {
      return "all reachable members have priority 0 and cannot lead; start a member with a"
          + " higher priority";
    }
    if (isDiskSlow) {
      return format(
          "a write to the disk of %s takes %s, and each vote waits for the disks: use faster disks,"
              + " or raise electionTimeoutMs",
          core.nodeId(), Words.duration(TimeUnit.NANOSECONDS.toMillis(writeNanos.getAsLong())));
    }
    return format(
        "a quorum is reachable, but %s has no contact with a leader; check the status of"
            + " the other members",
        core.nodeId());
  }

  /** Returns the reachable members that cannot vote because their directory has lost state. */
  private String membersWithoutMemory(List<Member> heard) {
    MembershipEntry membership = core.log().memberships().inForce();
    List<String> forgetful = new ArrayList<>();
    for (Member member : heard) {
      String id = member.getNodeId();
      boolean forgot =
          id.equals(core.nodeId())
              ? core.handshake().hasForgotten()
              : !membership.counts(id, contacts.incarnation(id));
      MembershipEntry.Member listed = membership.member(id);
      if (forgot && (listed == null || listed.votesOrIsToVote())) {
        forgetful.add(id);
      }
    }
    return String.join(", ", forgetful);
  }

  private String whyImportWaits(Configuration configuration) {
    if (core.bootstrap().knowsOfGroup()) {
      return format(
          "%s has only the restored backup, and the group has started without it: start the other members",
          core.nodeId());
    }
    List<String> missing =
        configuration.voters().stream()
            .filter(id -> !id.equals(core.nodeId()))
            .filter(id -> !core.bootstrap().hasSameImport(contacts.incarnation(id)))
            .toList();
    return format(
        "a restored group needs a quorum that has the same backup, or a member that has already run in it: %s",
        missing.isEmpty()
            ? "check the status of the other members"
            : format(
                "start %s, and restore the backup there, with the raftctl of this release, only if the group has never had a leader",
                String.join(", ", missing)));
  }

  private static boolean contains(List<Member> members, String id) {
    return members.stream().anyMatch(member -> member.getNodeId().equals(id));
  }
}
