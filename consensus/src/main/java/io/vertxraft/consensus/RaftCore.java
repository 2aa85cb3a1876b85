package io.vertxraft.consensus;

import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.AppendEntriesReply;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.protocol.IntroductionReply;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.Origin;
import io.vertxraft.protocol.PreVoteReply;
import io.vertxraft.protocol.PreVoteRequest;
import io.vertxraft.protocol.RaftMessage;
import io.vertxraft.protocol.VoteReply;
import io.vertxraft.protocol.VoteRequest;
import java.util.Collection;
import java.util.List;

/**
 * The Raft algorithm for one member.
 *
 * <p>The owner calls one method per event, any number of times per turn, and then calls {@link
 * #endTurn} for the effects to execute. A turn is atomic: messages that depend on durable state are
 * sent only after the turn's write is durable, so to peers an earlier crash looks as if the turn's
 * events had never arrived. All times are nanoseconds of one monotonic clock. Not thread-safe.
 */
public final class RaftCore {
  private final CoreSettings settings;
  private final LogView log;
  private final MemberState state;
  private final Admission admission;

  /** The group identity recorded in this member's directory; 0 if it is not known. */
  private final long groupId;

  /**
   * Creates a follower that knows no leader.
   *
   * @param settings fixed parameters
   * @param recovery the state recovered from storage
   * @param random source of election timeouts
   * @param now current time
   */
  public RaftCore(CoreSettings settings, Recovery recovery, RandomSource random, long now) {
    this.settings = settings;
    this.log = recovery.log();
    this.groupId = recovery.groupId();
    this.state = new MemberState(this, settings, recovery, random, now);
    this.admission = new Admission(state, groupId);
    settings.probe().stepped(Probe.Step.START, null, null, this);
  }

  // --- events ---------------------------------------------------------------------------------

  /** Processes timeouts. Call at or after {@link #deadline()}; extra calls are harmless. */
  public void tick(long now) {
    if (!state.role().isQuiescent()) {
      state.role().tick(now);
    }
    state.stepped(Probe.Step.TICK);
  }

  /** Processes a peer's message that carries no {@link Origin}. */
  public void receive(String from, RaftMessage message, long now) {
    receive(from, Origin.NONE, message, now);
  }

  /**
   * Processes a peer's message. Requests from non-members are answered, because the local
   * configuration may be outdated; replies count only if they come from members.
   */
  public void receive(String from, Origin origin, RaftMessage message, long now) {
    if (admission.screen(from, origin, message, now) != null) {
      return;
    }
    state.hears(origin);
    state.quiescence().received(message, now);
    if (message instanceof PreVoteRequest request) {
      // A pre-vote changes no term (thesis 9.6).
      state.role().onPreVoteRequest(from, request, now);
    } else if (message instanceof PreVoteReply reply && reply.term() <= state.term()) {
      // Voters with a lower term count too: a member that rejoins with a higher term needs them.
      state.role().onPreVoteReply(from, reply, now);
    } else if (message.term() < state.term()) {
      // Figure 2, step 1 of both receivers: a request of an earlier term is refused.
      answerStale(from, message);
    } else if (message instanceof VoteRequest request && breaksLeasePromise(from, request, now)) {
      state.reached(Mark.VOTE_REFUSED_LEADER_ALIVE);
      state.effects().sendWhenDurable(from, new VoteReply(state.term(), false));
    } else {
      // Figure 2, all servers: a later term makes this member a follower in that term.
      if (message.term() > state.term()) {
        adoptTerm(from, message.term(), now);
      }
      state.role().receive(from, message, now);
    }
    Invariants.check(state);
    settings.probe().stepped(Probe.Step.RECEIVE, from, message, this);
    if (message instanceof Heartbeat && state.chooses(Choice.TAKE_LEADER_FOR_GONE)) {
      gone(from, now);
    }
  }

  /**
   * Returns whether a node's requests are answered. If a non-empty log has no configuration, the
   * members are fixed to those in the options.
   */
  public boolean answers(String from) {
    return admission.answers(from);
  }

  /**
   * Returns whether a node belongs to another group, while this one does not know its own identity
   * for certain. Once it does, its owner compares the identities and drops foreign messages.
   */
  public boolean isForeign(String from, Origin origin) {
    return admission.isForeign(from, origin);
  }

  /**
   * Returns whether a node may forward commands to this one: the configuration in force lists it,
   * and it belongs to this group or is being refilled by this leader.
   */
  public boolean takesCommandsOf(String from, Origin origin) {
    return configuration().isMember(from)
        && (!admission.isOfUnknownBootstrap(from, origin)
            || followers().stream()
                .anyMatch(f -> f.nodeId().equals(from) && f.hasAnswered(origin.incarnation())));
  }

  /**
   * Adopts a higher term. A leader that learns it from a non-voter has no rival, and campaigns
   * again immediately.
   */
  private void adoptTerm(String from, long newTerm, long now) {
    boolean leadsOn = isLeader() && !configuration().isVoter(from);
    if (isLeader()) {
      state.reached(leadsOn ? Mark.TERM_OF_LEARNER_TAKEN_OVER : Mark.LEADER_DEPOSED);
    }
    Follower follower = state.becomeFollower(newTerm, null, "higher term seen at " + from, now);
    if (leadsOn) {
      follower.campaignAtOnce(now);
    }
  }

  /**
   * Returns whether granting a vote would break a promise to a leader that may be alive (thesis
   * 6.4.1). The request's term is not adopted in that case. A vote that was already granted is
   * repeated.
   */
  private boolean breaksLeasePromise(String from, VoteRequest request, long now) {
    boolean repeated = request.term() == state.term() && from.equals(state.votedFor());
    return state.refusesVotes(now) && !request.transfer() && !repeated;
  }

  /**
   * Replies with the current term, so that a deposed leader or candidate steps down (§5.1). The
   * refused index is 0, which no leader waits for: if the sender leads again, it must not mistake
   * the reply for one about its current log.
   */
  private void answerStale(String from, RaftMessage message) {
    state.reached(Mark.STALE_REQUEST_ANSWERED);
    if (message instanceof AppendEntries) {
      state
          .effects()
          .sendWhenDurable(
              from, AppendEntriesReply.refused(state.term(), 0, 0, log.lastIndex() + 1));
    } else if (message instanceof Heartbeat heartbeat) {
      state
          .effects()
          .send(
              from,
              new HeartbeatReply(
                  state.term(),
                  heartbeat.sentAtNanos(),
                  0,
                  state.lossTerm(),
                  0,
                  0,
                  0,
                  HeartbeatReply.PROTOCOL_LEVEL));
    } else if (message instanceof VoteRequest) {
      state.effects().sendWhenDurable(from, new VoteReply(state.term(), false));
    }
  }

  /**
   * Reports that a peer appears to have crashed: its connection broke and its port no longer
   * accepts connections. If the peer is the leader, this member campaigns without waiting for the
   * election timeout, but keeps its lease promises. If the leader is in fact alive, the followers
   * that still hear it prevent the election.
   */
  public void gone(String peer, long now) {
    state.role().onGone(peer, now);
    state.stepped(Probe.Step.TICK);
  }

  /**
   * Appends commands to the log if this member leads (figure 2, leaders).
   *
   * @param commands arrays from {@link EntryCodec#allocate} with type and payload in place; owned
   *     by the core from now on
   * @return index of the first command, the others following; 0 if this member does not lead or is
   *     a witness, and nothing was appended
   */
  public long propose(List<byte[]> commands) {
    if (!(state.role() instanceof Leader leader) || state.witnesses().isLocal()) {
      return 0;
    }
    long first = log.lastIndex() + 1;
    for (byte[] command : commands) {
      leader.append(command, EntryCodec.typeOf(command));
    }
    state.stepped(Probe.Step.PROPOSE);
    return first;
  }

  /** Reports whether disk space is low. No entries are accepted while it is. */
  public void roomChanged(boolean isDiskLow, long now) {
    state.eligibility().diskLow(isDiskLow);
    if (state.eligibility().isDiskLow() && state.role() instanceof Leader leader) {
      leader.transfer().transferAway(now);
    }
  }

  /** Fences a member of a second group: it permanently stops voting, leading and acknowledging. */
  public void fence(String cause, long now) {
    state.eligibility().fence();
    state.becomeFollower(state.term(), null, cause, now);
    state.stepped(Probe.Step.TICK);
  }

  /** Reports that storage has completed all writes up to {@code seq}. */
  public void persisted(long seq, long now) {
    state.persisted(seq, now);
    state.stepped(Probe.Step.PERSISTED);
  }

  /** Reports that the state machine has applied all entries up to {@code index}. */
  public void applied(long index) {
    state.applied(index);
    state.stepped(Probe.Step.APPLIED);
  }

  /** Delivers the entries that {@code load} requested. */
  public void loaded(Effects.Load load, List<LogEntry> entries, long now) {
    if (state.role() instanceof Leader leader && state.term() == load.term()) {
      leader.loaded(load, entries, now);
    } else {
      state.reached(Mark.LOAD_DISCARDED);
    }
    state.stepped(Probe.Step.LOADED);
  }

  /** Ends the turn: fills the followers' windows, and returns the effects to execute. */
  public Effects endTurn(long now) {
    if (state.role() instanceof Leader leader) {
      leader.replicate(now);
    }
    log.evictSpent(Math.min(state.appliedIndex(), state.role().sharedIndex()));
    Effects turn = state.endTurn(now);
    settings.probe().turnEnded(this, turn);
    return turn;
  }

  // --- state ----------------------------------------------------------------------------------

  /** Returns the time at which {@link #tick} is due, unless this member is quiescent. */
  public long deadline() {
    return state.role().deadline();
  }

  Admission admission() {
    return admission;
  }

  /** Returns this member's id. */
  public String nodeId() {
    return state.nodeId();
  }

  /** Returns the current term. */
  public long term() {
    return state.term();
  }

  /** Returns the candidate that this member voted for in its term, or null. */
  public String votedFor() {
    return state.votedFor();
  }

  /** Returns the current role. */
  public RoleKind roleKind() {
    return state.role().kind();
  }

  /** Returns whether this member is the leader. */
  public boolean isLeader() {
    return state.isLeader();
  }

  /**
   * Returns whether this member has won a term since it started, given that it has led that term.
   * Neither its storage nor its peers can tell: the one may be an older copy, the others silent.
   */
  public boolean hasWonSinceStart(long ledTerm) {
    return ledTerm >= state.firstWonTerm();
  }

  /** Returns whether this member leads and has applied the first entry of its term. */
  public boolean isReady() {
    return state.isReady();
  }

  /** Returns true once per term, on the first call after {@link #isReady()} has become true. */
  public boolean becameReady() {
    return state.becameReady();
  }

  /** Returns the leader of the term, which may be this member, or null if it is not known. */
  public String leaderId() {
    return state.leaderId();
  }

  /**
   * Returns the nanoseconds since this follower heard its leader; -1 if it knows none or is not a
   * follower.
   */
  public long leaderContactAge(long now) {
    return state.role() instanceof Follower follower && follower.leaderId() != null
        ? follower.leaderSilence(now)
        : -1;
  }

  /** Returns the index of the last entry known to be committed. */
  public long commitIndex() {
    return state.commitIndex();
  }

  /** Returns the index of the last applied entry. */
  public long appliedIndex() {
    return state.appliedIndex();
  }

  /**
   * Reports the last index in the state machine's own durable state; call before the first turn.
   * The member is neither recovered nor repaired until the group has committed that index.
   */
  public void stateIncludes(long index) {
    state.catchUp().stateIncludes(index);
  }

  /**
   * Reports whether the state machine has work left for the end of its replay, such as building
   * indexes. Leaders regard the member as recovering until that is done.
   */
  public void rehearsalPending(boolean isPending) {
    state.catchUp().rehearsalPending(isPending);
  }

  /** Sets the newest versions that this member's state machine supports; leaders learn them. */
  public void versions(int application, int format) {
    state.eligibility().versions(application, format);
  }

  /** Sets the source of peer problems that are detected outside the algorithm. */
  public void troubles(PeerTroubles newTroubles) {
    state.troubles(newTroubles);
  }

  /** Returns the log. */
  public LogView log() {
    return log;
  }

  /** Returns the configuration in force. */
  public Configuration configuration() {
    return state.configuration();
  }

  /**
   * Returns the group's random identity from the newest committed configuration; 0 if it is not
   * known.
   *
   * <p>A forced recovery gives the group a new identity. Its entry needs no quorum, so it applies
   * even before it is known to be committed. A member that is still receiving older entries uses
   * the identity recorded in its storage.
   */
  public long groupId() {
    MembershipEntry newest = log.memberships().inForce();
    MembershipEntry committed = log.memberships().at(state.commitIndex());
    boolean beganAnew = newest.ancestry().epoch() > committed.ancestry().epoch();
    MembershipEntry sure = beganAnew ? newest : committed;
    boolean isTold = groupId != 0 && !sure.ancestry().leftBehind(groupId);
    return sure.isKnown() && !isTold ? sure.groupId() : groupId;
  }

  /**
   * Returns the replication state of the followers, ordered by id; empty unless this member leads.
   */
  public Collection<Progress> followers() {
    return state.role() instanceof Leader leader ? leader.followers() : List.of();
  }

  /** Returns the {@link #followers()} that are not witnesses. */
  public List<Progress> dataFollowers() {
    return followers().stream().filter(each -> !witnesses().contains(each.nodeId())).toList();
  }

  /**
   * Returns whether this member has applied an entry of a leader's own term, and all that the
   * leader had committed at their first contact, and has no {@linkplain Snapshots#gapEnd gap}
   * ahead.
   */
  public boolean isRecovered() {
    return state.isRecovered();
  }

  /** Returns whether the entries up to {@code index} are all that a recovery has to apply. */
  public boolean isReplayedAt(long index) {
    return state.catchUp().isReplayedAt(index);
  }

  /**
   * Returns whether an entry of the current term is known to be committed, so that the log holds
   * all entries that earlier leaders committed.
   */
  public boolean hasCommitted() {
    return state.hasCommitted();
  }

  /** Returns the leader operations: reads, lease, leadership transfer and membership changes. */
  public Leadership leadership() {
    return state.leadership();
  }

  /** Returns the operations that stop and restart the timers of an idle group. */
  public Quiescence quiescence() {
    return state.quiescence();
  }

  /** Returns the snapshot and compaction operations. */
  public Snapshots snapshots() {
    return state.snapshots();
  }

  /** Returns the roles of the members, and the safe index of a witness. */
  public Witnesses witnesses() {
    return state.witnesses();
  }

  /** Returns the guard that decides whether this node takes part in a bootstrap. */
  public BootstrapGuard bootstrap() {
    return state.bootstrap();
  }

  /** Returns the commit mark, and the peers whose logs contradict it. */
  public Histories histories() {
    return state.histories();
  }

  /** Returns the state of the startup handshake. */
  public Handshake handshake() {
    return state.handshake();
  }

  /**
   * Returns the reply to a peer's startup handshake.
   *
   * @param incarnation the incarnation of the peer's directory
   */
  public IntroductionReply introduce(long requestId, String member, long incarnation) {
    long commitIndex = state.commitIndex();
    HeldEntries.Held held = state.heldEntries().of(member, incarnation);
    return new IntroductionReply(
        requestId,
        isFounded(),
        state.term(),
        held.index(),
        held.term(),
        isLeader(),
        log.memberships().inForce().ancestry(),
        commitIndex,
        log.contains(commitIndex) ? log.termAt(commitIndex) : 0,
        log.lastTerms(),
        state.histories().own(),
        log.memberships().inForce(),
        state.voters().countsSelf()
            && !state.bootstrap().awaitsFirstEntry()
            && !state.eligibility().isDamaged());
  }

  /** Returns whether this node has evidence that the group exists. */
  public boolean isFounded() {
    return state.mayHoldAcknowledged() || groupId != 0 || state.bootstrap().knowsOfGroup();
  }

  /** Returns the conditions that decide whether this member may vote and lead. */
  public Eligibility eligibility() {
    return state.eligibility();
  }

  /** Returns the number of elections started, excluding pre-votes. */
  public long electionsStarted() {
    return state.electionsStarted();
  }
}
