package io.vertxraft.consensus;

import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.AppendEntriesReply;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.HardState;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.protocol.IntroductionReply;
import io.vertxraft.protocol.Lineage;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.LogHistory;
import io.vertxraft.protocol.MembershipCodec;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.MembershipEntry.Member;
import io.vertxraft.protocol.MembershipEntry.Seat;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.protocol.PreVoteReply;
import io.vertxraft.protocol.PreVoteRequest;
import io.vertxraft.protocol.RaftMessage;
import io.vertxraft.protocol.VoteReply;
import io.vertxraft.protocol.VoteRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The core of node n1 with an incarnation and, by default, a fast disk. The test plays all other
 * nodes. The original directory of node nK has the incarnation K.
 */
final class DrivenCore {
  static final long TIMEOUT = 1_000;
  static final long HEARTBEAT = 100;
  static final long GROUP = 77;
  private static final EntryCodec CODEC = new EntryCodec("g");

  Set<String> initialMembers = Set.of("n1", "n2", "n3");
  long incarnation = 1;
  long groupId;

  /** Whether the core starts with a permit for the initial members. */
  boolean mayBootstrap = true;

  DurableFacts facts = DurableFacts.NONE;
  long idleNanos;
  boolean damaged;

  /** What the source of randomness returns, modulo the bound. */
  long random;

  /** Whether writes wait for {@link #sync()}. */
  boolean slowDisk;

  /** Whether committed entries stay unapplied. */
  boolean slowStateMachine;

  RaftCore core;
  long now = 10_000;

  /** What the core has asked to record as the existing group, in order. */
  final List<Long> discovered = new ArrayList<>();

  /** The answers to reads, in order. */
  final List<Effects.Read> reads = new ArrayList<>();

  /** The commit indexes that were released to the state machine, in order. */
  final List<Long> released = new ArrayList<>();

  final List<Effects.Outbound> sent = new ArrayList<>();

  private final ArrayDeque<Effects.Persist> writes = new ArrayDeque<>();

  /** Returns a configuration of the voters n1, n2, ... with these incarnations. */
  static MembershipEntry voters(long... incarnations) {
    List<Member> members = new ArrayList<>();
    for (int i = 0; i < incarnations.length; i++) {
      members.add(Member.voter("n" + (i + 1), incarnations[i], "host", i + 1, 1));
    }
    return new MembershipEntry(GROUP, members);
  }

  static MembershipEntry withLearner(String id, MembershipEntry voters) {
    return voters.with(voters.member(id).wished(Seat.LEARNER).seated(Seat.LEARNER, false));
  }

  /** Returns the origin of a member of the group with its original directory. */
  static Origin originOf(String id) {
    return new Origin(GROUP, Long.parseLong(id.substring(1)));
  }

  static LogEntry entry(long index, long term, MembershipEntry members) {
    return CODEC.encode(index, term, EntryType.CONFIGURATION, MembershipCodec.encode(members));
  }

  static LogEntry command(long index, long term) {
    return CODEC.encode(index, term, EntryType.COMMAND, new byte[1]);
  }

  DrivenCore startEmpty() {
    return start(0, 0, Map.of());
  }

  /** Starts with these configurations as the first entries of term 1, all committed. */
  DrivenCore startWith(MembershipEntry... configurations) {
    Map<Long, MembershipEntry> byIndex = new TreeMap<>();
    for (MembershipEntry configuration : configurations) {
      byIndex.put(byIndex.size() + 1L, configuration);
    }
    return start(byIndex.size(), byIndex.size(), byIndex);
  }

  /** Starts with a log of term 1. */
  DrivenCore start(long lastIndex, long commitIndex, Map<Long, MembershipEntry> configurations) {
    long[] runs = lastIndex == 0 ? new long[0] : new long[] {1};
    LogView log =
        new LogView(
            1, lastIndex, 0, runs, runs.clone(), 1 << 20, new MembershipLog(configurations));
    return start(log, 0, commitIndex);
  }

  /** Starts with these terms, whose first entry is the configuration, and nothing committed. */
  DrivenCore start(Lineage lineage, long lastIndex, MembershipEntry configuration) {
    List<Lineage.Term> terms = lineage.terms();
    LogView log =
        new LogView(
            1,
            lastIndex,
            0,
            terms.stream().mapToLong(Lineage.Term::firstIndex).toArray(),
            terms.stream().mapToLong(Lineage.Term::term).toArray(),
            1 << 20,
            new MembershipLog(Map.of(1L, configuration)));
    log.recoverLineage(lineage, List.of());
    return start(log, 0, 0);
  }

  /** Returns the reply of a peer with this log. */
  static IntroductionReply report(
      long term, boolean leads, LogHistory history, MembershipEntry members) {
    return new IntroductionReply(
        1,
        true,
        term,
        0,
        0,
        leads,
        MembershipEntry.Ancestry.NONE,
        0,
        0,
        List.of(),
        history,
        members,
        history.lastIndex() > 0);
  }

  /** Passes on a peer's reply to the latest request of the handshake. */
  void answerFrom(String peer, IntroductionReply reply) {
    Handshake handshake = core.handshake();
    handshake.answered(peer, originOf(peer), reply, handshake.strict().round(), now);
    endTurn();
  }

  /** Returns whether n3 gets the vote in the next term with this log. */
  boolean votesFor(LogHistory log) {
    sent.clear();
    receive(
        "n3",
        new VoteRequest(core.term() + 1, log.lastIndex(), log.lastTerm(), true, log.lineage()));
    VoteReply vote = lastSent("n3", VoteReply.class);
    return vote != null && vote.granted();
  }

  /** Starts after the import of a backup of term 1. */
  DrivenCore startImported(long index) {
    return start(new LogView(index + 1, index, 1, new long[0], new long[0], 1 << 20), index, index);
  }

  private DrivenCore start(LogView log, long applied, long commitIndex) {
    HardState hardState = new HardState(log.lastTerm(), null);
    core =
        new RaftCore(
            settings(),
            new Recovery(
                hardState,
                log,
                applied,
                commitIndex,
                damaged,
                incarnation,
                groupId,
                idleNanos,
                facts),
            bound -> random % bound,
            now);
    if (mayBootstrap) {
      Map<String, Long> directories = new TreeMap<>();
      initialMembers.forEach(id -> directories.put(id, Long.valueOf(id.substring(1))));
      directories.replace("n1", incarnation);
      core.bootstrap().allow(directories);
    }
    return this;
  }

  CoreSettings settings() {
    List<Member> members =
        new TreeSet<>(initialMembers)
            .stream().map(id -> Member.voter(id, 0, "host", 1, 1)).toList();
    return new CoreSettings(
        "g",
        "n1",
        Configuration.of(initialMembers),
        members,
        Map.of(),
        new ElectionTimeout(TIMEOUT),
        HEARTBEAT,
        10,
        10 * TIMEOUT,
        100 * TIMEOUT,
        16,
        1 << 20,
        8,
        1 << 20,
        Probe.NONE);
  }

  /** Lets time pass; timers fire when they are due. */
  void pass(long nanos) {
    long end = now + nanos;
    while (core.deadline() <= end && !core.quiescence().isQuiescent()) {
      now = Math.max(now, core.deadline());
      core.tick(now);
      endTurn();
    }
    now = end;
  }

  void receive(String from, RaftMessage message) {
    receive(from, originOf(from), message);
  }

  void receive(String from, Origin origin, RaftMessage message) {
    core.receive(from, origin, message, now);
    endTurn();
  }

  void endTurn() {
    Effects effects = core.endTurn(now);
    sent.addAll(effects.sends());
    if (effects.discoveredGroup() != 0) {
      discovered.add(effects.discoveredGroup());
    }
    if (effects.commitIndex() > 0) {
      released.add(effects.commitIndex());
      if (!slowStateMachine) {
        core.applied(effects.commitIndex());
      }
    }
    reads.addAll(effects.reads());
    if (effects.persist() != null) {
      writes.add(effects.persist());
      if (!slowDisk) {
        sync();
      }
    }
  }

  /** Completes the oldest write, and sends the messages that waited for it. */
  void sync() {
    Effects.Persist write = writes.remove();
    sent.addAll(write.messages());
    if (!write.nothingToWrite()) {
      core.persisted(write.seq(), now);
      endTurn();
    }
  }

  /** Proposes a command and returns its index. */
  long propose() {
    long index = core.propose(List.of(EntryCodec.allocate(1, EntryType.COMMAND)));
    endTurn();
    return index;
  }

  /** Returns the newest message of a type that was sent to a node, or null. */
  <T extends Message> T lastSent(String to, Class<T> type) {
    return sent.stream()
        .filter(outbound -> outbound.to().equals(to) && type.isInstance(outbound.message()))
        .map(outbound -> type.cast(outbound.message()))
        .reduce(null, (earlier, later) -> later);
  }

  /** Returns whether the node asks for pre-votes within three election timeouts. */
  boolean campaigns() {
    for (int i = 0; i < 30 && core.roleKind() == RoleKind.FOLLOWER; i++) {
      pass(HEARTBEAT);
    }
    return core.roleKind() != RoleKind.FOLLOWER;
  }

  void preVoteFrom(String voter, Origin origin) {
    receive(voter, origin, new PreVoteReply(core.term(), core.term() + 1, true));
  }

  void voteFrom(String voter, Origin origin) {
    receive(voter, origin, new VoteReply(core.term(), true));
  }

  /** Has the node elected by these members. */
  DrivenCore electedBy(String... voters) {
    campaigns();
    List.of(voters).forEach(voter -> preVoteFrom(voter, originOf(voter)));
    List.of(voters).forEach(voter -> voteFrom(voter, originOf(voter)));
    return this;
  }

  /** Has the node elected by these members, which then acknowledge the first entry of its term. */
  DrivenCore leading(String... voters) {
    electedBy(voters);
    List.of(voters).forEach(voter -> acknowledgeFrom(voter, originOf(voter)));
    return this;
  }

  /** Lets the leader send rounds of heartbeats, which these followers answer at once. */
  void heartbeats(int rounds, String... followers) {
    for (int i = 0; i < rounds; i++) {
      pass(core.deadline() - now);
      List.of(followers)
          .forEach(follower -> heartbeatReplyFrom(follower, originOf(follower), TIMEOUT));
    }
  }

  /** Returns whether a candidate gets the pre-vote and then the vote; it must get both or none. */
  boolean votesFor(String candidate, Origin origin, long lastIndex) {
    sent.clear();
    long term = core.term() + 1;
    long lastTerm = Math.min(lastIndex, core.term() + 1);
    receive(candidate, origin, new PreVoteRequest(term, lastIndex, lastTerm));
    receive(candidate, origin, new VoteRequest(term, lastIndex, lastTerm, false));
    PreVoteReply preVote = lastSent(candidate, PreVoteReply.class);
    VoteReply vote = lastSent(candidate, VoteReply.class);
    boolean granted = vote != null && vote.granted();
    if (granted != (preVote != null && preVote.granted())) {
      throw new AssertionError(preVote + " and " + vote + " disagree");
    }
    return granted;
  }

  /** A follower acknowledges the whole log. */
  void acknowledgeFrom(String follower, Origin origin) {
    receive(follower, origin, AppendEntriesReply.accepted(core.term(), core.log().lastIndex()));
  }

  /** A follower answers the newest heartbeat, with a promise of the given length. */
  void heartbeatReplyFrom(String follower, Origin origin, long promiseNanos) {
    long sentAt = lastSent(follower, Heartbeat.class).sentAtNanos();
    receive(follower, origin, new HeartbeatReply(core.term(), sentAt, now, 0, 0, 0, promiseNanos));
  }

  /**
   * Returns an AppendEntries message of the node's current term, or of term 1, that extends its
   * log.
   */
  AppendEntries append(long leaderCommit, LogEntry... entries) {
    LogView log = core.log();
    return new AppendEntries(
        Math.max(1, core.term()), log.lastIndex(), log.lastTerm(), leaderCommit, List.of(entries));
  }
}
