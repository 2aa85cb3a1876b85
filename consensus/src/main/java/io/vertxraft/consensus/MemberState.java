package io.vertxraft.consensus;

import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.HardState;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.Origin;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * The state that all roles share: term, vote, commit index, current role, and the effects of the
 * current turn. Implements the role transitions; events enter through {@link RaftCore}.
 */
final class MemberState {
  private final RaftCore core;
  private final CoreSettings settings;
  private final RandomSource random;
  private final LogView log;
  private final Eligibility eligibility;
  private final ReceiveWindow receiveWindow;
  private final ElectionWaits waits;
  private final Leadership leadership = new Leadership(this);
  private final Quiescence quiescence = new Quiescence(this);
  private final Snapshots snapshots = new Snapshots(this);
  private final Handshake handshake;
  private final BootstrapGuard bootstrap;
  private final Histories histories;
  private final Voters voters = new Voters(this);
  private final Witnesses witnesses = new Witnesses(this);
  private final HeldEntries heldEntries = new HeldEntries();
  private final CatchUp catchUp = new CatchUp(this);
  private final ApplyGate applyGate;

  // Figure 2, state of all servers: term, vote and log are durable, and the two indexes are not.
  private long term;
  private String votedFor;
  private long commitIndex;
  private long appliedIndex;
  private Role role;
  private Effects effects = new Effects();
  private boolean hardStateChanged;
  private boolean commitTold;

  private long writeSeq;
  private boolean readyAnnounced;
  private long electionsStarted;
  private long announcedTerm = -1;

  /** The term in which this node was elected with an empty log since it started; or 0. */
  private long bootstrapTerm;

  /** The first term that this member has won since it started. */
  private long firstWonTerm = Long.MAX_VALUE;

  /** The origin of the message being processed. */
  private Origin sender = Origin.NONE;

  private PeerTroubles troubles = PeerTroubles.NONE;

  /** The first entry of the next term if this member wins it; null for the default. */
  private byte[] opening;

  /**
   * Creates the state of a starting member: a follower that knows no leader.
   *
   * @param core the core that is passed to the probe
   */
  MemberState(
      RaftCore core, CoreSettings settings, Recovery recovery, RandomSource random, long now) {
    this.core = core;
    this.settings = settings;
    this.receiveWindow = new ReceiveWindow(settings);
    this.random = random;
    this.log = recovery.log();
    this.waits = new ElectionWaits(settings, random);
    this.handshake = new Handshake(this, recovery.incarnation(), now);
    DurableFacts facts = recovery.facts();
    this.histories = new Histories(this, log, facts.mark());
    this.bootstrap =
        new BootstrapGuard(
            this,
            recovery.groupId() != 0 && log.lastIndex() == 0
                ? recovery.groupId()
                : facts.existingGroup());
    this.term = recovery.hardState().term();
    this.votedFor = recovery.hardState().votedFor();
    this.commitIndex = recovery.commitIndex();
    this.applyGate = new ApplyGate(commitIndex);
    this.appliedIndex = recovery.appliedIndex();
    this.eligibility =
        new Eligibility(
            settings,
            new Priorities(settings, log.memberships(), witnesses),
            recovery.damaged() ? term : 0);
    this.role = new Follower(this, null, now);
    if (facts.fenced()) {
      eligibility.fence();
    }
    if ((term > 0 || facts.promiseNanos() > 0) && !isLoneVoter()) {
      // The node may have answered a leader just before it stopped, with another timeout.
      long promised = facts.promiseNanos() > 0 ? facts.promiseNanos() : eligibility.promiseNanos();
      eligibility.promiseLeaseUntil(now - recovery.idleNanos() + promised);
    }
    if (log.lastIndex() > commitIndex) {
      reached(Mark.RECOVERED_UNCOMMITTED);
    }
  }

  // --- state ------------------------------------------------------------------------------------

  String nodeId() {
    return settings.nodeId();
  }

  long term() {
    return term;
  }

  /** Returns the candidate that this member voted for in its term, or null. */
  String votedFor() {
    return votedFor;
  }

  long commitIndex() {
    return commitIndex;
  }

  long appliedIndex() {
    return appliedIndex;
  }

  /** Returns the index up to which entries have been released for applying. */
  long releasedIndex() {
    return applyGate.releasedIndex();
  }

  /** Returns whether the term and the vote are durable. */
  boolean isTermDurable() {
    return !hardStateChanged && applyGate.isOpen();
  }

  /** See {@link RaftCore#groupId()}. */
  long groupId() {
    return core.groupId();
  }

  LogView log() {
    return log;
  }

  /** Returns the configuration in force. */
  Configuration configuration() {
    Configuration logged = log.memberships().configuration();
    return logged == null ? settings.configuration() : logged;
  }

  boolean isLeader() {
    return role instanceof Leader;
  }

  /** See {@link RaftCore#isReady()}. */
  boolean isReady() {
    return role instanceof Leader leader
        && appliedIndex >= leader.firstOwnIndex()
        && !witnesses.isLocal();
  }

  /** See {@link RaftCore#becameReady()}. */
  boolean becameReady() {
    boolean news = !readyAnnounced && isReady();
    readyAnnounced |= news;
    return news;
  }

  /** See {@link RaftCore#leaderId()}. */
  String leaderId() {
    return role.leaderId();
  }

  /** See {@link RaftCore#isRecovered()}. */
  boolean isRecovered() {
    return catchUp.isReplayedAt(appliedIndex)
        && !handshake.strict().isPending()
        && snapshots.gapEnd() == 0;
  }

  /** See {@link RaftCore#hasCommitted()}. */
  boolean hasCommitted() {
    return commitTold && log.termAt(commitIndex) == term;
  }

  /**
   * Returns whether the log may hold an acknowledged command. The first entry is not a command, and
   * the leader of a bootstrap knows which of its own entries are committed.
   */
  boolean mayHoldAcknowledged() {
    return commitIndex > 0 || (log.lastIndex() > 1 && log.lastTerm() != bootstrapTerm);
  }

  long firstWonTerm() {
    return firstWonTerm;
  }

  long electionsStarted() {
    return electionsStarted;
  }

  Eligibility eligibility() {
    return eligibility;
  }

  ElectionWaits waits() {
    return waits;
  }

  Leadership leadership() {
    return leadership;
  }

  Quiescence quiescence() {
    return quiescence;
  }

  Snapshots snapshots() {
    return snapshots;
  }

  Handshake handshake() {
    return handshake;
  }

  Histories histories() {
    return histories;
  }

  BootstrapGuard bootstrap() {
    return bootstrap;
  }

  Voters voters() {
    return voters;
  }

  CatchUp catchUp() {
    return catchUp;
  }

  Witnesses witnesses() {
    return witnesses;
  }

  PeerTroubles troubles() {
    return troubles;
  }

  void troubles(PeerTroubles newTroubles) {
    troubles = newTroubles;
  }

  CoreSettings settings() {
    return settings;
  }

  /** Returns a uniformly distributed number in {@code [0, bound)}. */
  long random(long bound) {
    return random.next(bound);
  }

  Role role() {
    return role;
  }

  Effects effects() {
    return effects;
  }

  // --- events -----------------------------------------------------------------------------------

  /** Sets the origin of the message being processed. */
  void hears(Origin origin) {
    sender = origin;
  }

  /** Returns the incarnation of the sender of the message being processed. */
  long senderIncarnation() {
    return sender.incarnation();
  }

  /** Records that storage has completed all writes up to {@code seq}. */
  void persisted(long seq, long now) {
    eligibility.writes().completed(seq, now);
    receiveWindow.completed(seq, now);
    boolean wasTermDurable = isTermDurable();
    applyGate.persisted(seq);
    if (!wasTermDurable && isTermDurable()) {
      role.awaitVoters(waits.forVoters(eligibility.writes().latestNanos()), now);
    }
    log.markDurable(seq);
    if (chooses(Choice.EVICT_ENTRIES)) {
      log.evictDurable(0);
    }
    role.persisted(seq, now);
  }

  /** Records that the state machine has applied all entries up to {@code index}. */
  void applied(long index) {
    appliedIndex = index;
  }

  /**
   * Combines the turn's changes into one write, and returns the turn's effects. Figure 2: term,
   * vote and log are durable before the replies leave, and committed entries are released for
   * applying.
   */
  Effects endTurn(long now) {
    boolean write = hardStateChanged || log.hasUnwritten();
    if (write) {
      writeSeq++;
    }
    if (write || effects.somethingWaits()) {
      HardState hardState = hardStateChanged ? new HardState(term, votedFor) : null;
      effects.persist(
          writeSeq, hardState, log.pendingStart(), log.pendingTruncation(), log.unwritten());
    }
    if (write) {
      eligibility.writes().issued(writeSeq, now);
      receiveWindow.issued(writeSeq, log.unwritten().encodedBytes(), now);
    }
    if (hardStateChanged) {
      applyGate.hardStateIssued(writeSeq);
    }
    // Figure 2, all servers: the owner applies these entries, and then answers their clients.
    effects.commit(applyGate.release(commitIndex));
    if (log.hasUnwritten()) {
      log.markWritten(writeSeq);
    }
    hardStateChanged = false;
    histories.turnEnded();
    Effects turn = effects;
    effects = new Effects();
    return turn;
  }

  ReceiveWindow receiveWindow() {
    return receiveWindow;
  }

  void reached(Mark mark) {
    settings.probe().reached(mark);
  }

  boolean chooses(Choice choice) {
    return settings.probe().chooses(choice);
  }

  /** Returns the sequence number that this turn's write will have. */
  long nextWriteSeq() {
    return writeSeq + 1;
  }

  /** Returns whether this member refuses votes, because it leads or has recently heard a leader. */
  boolean refusesVotes(long now) {
    return isLeader() || eligibility.hasLeasePromise(now);
  }

  /**
   * Returns whether this member may campaign. {@link Voters} decides which votes count, so it is
   * safe to let two kinds of non-voter campaign, without which the group could stay leaderless. One
   * is a voter whose removal may be uncommitted, because no other node may have that entry (thesis
   * 4.2.2). The other is a learner that was asked for its vote by a candidate with an older log:
   * that candidate holds an entry that promotes the learner, but can never win its vote.
   */
  boolean mayLead(long now) {
    if (bootstrap.awaitsFirstEntry()) {
      return voters.countsSelf()
          && !witnesses.isLocal()
          && !handshake.strict().isPending()
          && bootstrap.mayBootstrap();
    }
    if (!handshake.hasAll()
        // A sole voter needs no vote, but its learners may know that it is an older copy.
        || (isLoneVoter() && !handshake.areOver(now))
        || !handshake.isPreferred(log.lastTerm(), log.lastIndex(), now)
        || bootstrap.replaysUnboundSeat()) {
      return false;
    }
    if (voters.countsSelf()) {
      return true;
    }
    // Only the newest configuration can be uncommitted, and after a restart that is unknown.
    long incarnation = handshake.incarnation();
    long index = log.memberships().index();
    MembershipEntry before = log.memberships().at(index > commitIndex ? index - 1 : index);
    if (before.isKnown() && before.counts(nodeId(), incarnation)) {
      reached(Mark.REMOVED_VOTER_CAMPAIGNED);
      return true;
    }
    MembershipEntry.Member self = log.memberships().inForce().member(nodeId());
    boolean isLearner = self != null && !self.isLeaving() && self.matches(incarnation);
    boolean isNeeded = isLearner && eligibility.isAskedByOutdatedCandidate(now);
    if (isNeeded) {
      reached(Mark.LEARNER_CAMPAIGNED);
    }
    return isNeeded;
  }

  /**
   * Returns whether the history of this member's storage allows it to grant a vote or pre-vote.
   *
   * @param lastLogIndex index of the candidate's last entry
   */
  boolean mayVote(long campaignTerm, long lastLogIndex, long now) {
    if (lastLogIndex != log.lastIndex() || !bootstrap.awaitsFirstEntry()) {
      return !bootstrap.replaysUnboundSeat() && handshake.mayVote(campaignTerm, now);
    }
    if (bootstrap.knowsOfGroup()) {
      reached(Mark.SECOND_FOUNDING_REFUSED);
    }
    return bootstrap.mayBootstrap() && !bootstrap.excludes(sender.incarnation());
  }

  /** Returns whether this member is the sole voter. */
  boolean isLoneVoter() {
    Configuration configuration = configuration();
    return !configuration.isJoint() && configuration.voters().size() == 1 && voters.countsSelf();
  }

  void forEachOtherVoter(Consumer<String> action) {
    Configuration configuration = configuration();
    for (String member : configuration.members()) {
      if (configuration.isVoter(member) && !member.equals(settings.nodeId())) {
        action.accept(member);
      }
    }
  }

  /**
   * Returns the term in which lost entries invalidated this member's acknowledgements; 0 if there
   * is none.
   */
  long lossTerm() {
    return Math.max(eligibility.damagedTerm(), handshake.lossTermFor(term));
  }

  /** Returns the {@link HeartbeatReply#features()} that describe this member. */
  int features() {
    boolean isApplying = appliedIndex < log.memberships().committedIndex(commitIndex);
    boolean isLoading = appliedIndex < log.firstIndex() - 1;
    return eligibility.features()
        | quiescence.features()
        | (witnesses.isLocal() ? HeartbeatReply.WITNESS | HeartbeatReply.NOT_SERVING : 0)
        | (isApplying ? HeartbeatReply.APPLYING : 0)
        | (isRecovered() && !isLoading && !catchUp.awaitsRehearsal()
            ? 0
            : HeartbeatReply.RECOVERING);
  }

  void vote(String candidate) {
    if (!candidate.equals(votedFor)) {
      votedFor = candidate;
      hardStateChanged = true;
    }
  }

  void commitTo(long index) {
    if (index > commitIndex) {
      commitIndex = index;
    }
    if (index > 0 && index == commitIndex) {
      commitTold = true;
      catchUp.committed();
    }
  }

  /** Checks the invariants and notifies the probe after an event other than a message. */
  void stepped(Probe.Step step) {
    Invariants.check(this);
    settings.probe().stepped(step, null, null, core);
  }

  void requireInvariant(boolean holds, String rule, long value) {
    if (!holds) {
      Invariants.fail(this, rule, value);
    }
  }

  Follower becomeFollower(long newTerm, String leaderId, String cause, long now) {
    if (leaderId != null) {
      // Another leader exists, so the planned first entry is obsolete.
      opening = null;
    }
    if (newTerm > term) {
      term = newTerm;
      votedFor = null;
      hardStateChanged = true;
      waits.termBegan();
    }
    Follower next = new Follower(this, leaderId, now);
    changeRole(next, cause);
    return next;
  }

  void becomePreCandidate(String cause, long now) {
    PreCandidate next = new PreCandidate(this, now);
    changeRole(next, cause);
    next.start(now);
  }

  /** Enters the next term, in which this member has not voted yet. */
  void incrementTerm() {
    term++;
    votedFor = null;
    hardStateChanged = true;
    electionsStarted++;
    waits.termBegan();
  }

  /** Steps down in order to lead a new term that begins with {@code newOpening}. */
  void campaignAgain(byte[] newOpening, long now) {
    Follower follower = new Follower(this, null, now);
    follower.campaignAtOnce(now);
    changeRole(follower, "campaigns for a new term, which begins with a decision");
    opening = newOpening;
  }

  /** Returns and clears the planned first entry of the term; null if there is none. */
  byte[] takeOpening() {
    byte[] taken = opening;
    opening = null;
    return taken;
  }

  void becomeLeader(long now) {
    readyAnnounced = false;
    firstWonTerm = Math.min(firstWonTerm, term);
    if (log.lastIndex() == 0) {
      bootstrapTerm = term;
    }
    waits.leaderFound();
    eligibility.leaderFound();
    if (isLoneVoter()) {
      reached(Mark.LONE_VOTER_ELECTED);
    }
    Leader next = new Leader(this, now);
    changeRole(next, "election won");
    next.start(now);
  }

  /**
   * Returns the acknowledgements that this member has received as leader, including current ones.
   */
  HeldEntries heldEntries() {
    if (role instanceof Leader leader) {
      remember(leader);
    }
    return heldEntries;
  }

  private void remember(Leader leader) {
    if (handshake.incarnation() != 0) {
      heldEntries.note(leader, log);
    }
  }

  void changeRole(Role next, String cause) {
    Role previous = role;
    role = next;
    if (previous instanceof Leader leader) {
      remember(leader);
      leader.rounds().refuseReads();
      effects.notice(new Effects.LeadershipLost(announcedTerm, cause));
    }
    if (previous.kind() != next.kind() || announcedTerm != term) {
      announcedTerm = term;
      effects.notice(new Effects.RoleChanged(next.kind(), term, cause));
    }
    if (!Objects.equals(previous.leaderId(), next.leaderId())) {
      effects.notice(new Effects.LeaderChanged(next.leaderId(), term));
    }
  }
}
