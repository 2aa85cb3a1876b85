package io.vertxraft.consensus;

import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.AppendEntriesReply;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.protocol.InstallSnapshot;
import io.vertxraft.protocol.InstallSnapshotReply;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.MembershipCodec;
import io.vertxraft.protocol.MembershipEntry;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The leader role: orders proposals, replicates them, and advances the commit index (§5.3, §5.4.2).
 */
final class Leader extends Role {
  /**
   * Entries are retained for a silent follower that fetches a snapshot for this many election
   * timeouts.
   */
  private static final int SILENT_TIMEOUTS_MAX = 10;

  private final Map<String, Progress> followers = new TreeMap<>();
  private final EntryCodec codec;
  private final long firstOwnIndex;
  private final HeartbeatRounds rounds;
  private final LeadershipTransfer transfer;
  private final MembershipDriver membership;
  private final LeaderQuiescence quiescence;

  /** Whether this member has priority 0, and leads only to pass on its entries. */
  private final boolean isStandIn;

  private long nextHeartbeat;
  private AppendEntries lastBuilt;

  /** The last entry of this term that the {@link DiskReserve} is for, or null. */
  private LogEntry forReserve;

  Leader(MemberState state, long now) {
    super(state);
    this.codec = new EntryCodec(state.settings().groupId());
    this.isStandIn = !state.eligibility().priorities().mayLead();
    this.firstOwnIndex = state.log().lastIndex() + 1;
    this.nextHeartbeat = now + state.settings().heartbeatNanos();
    MembershipEntry known = state.log().memberships().inForce();
    for (String member : state.configuration().members()) {
      if (!member.equals(state.nodeId())) {
        follow(member, known.member(member), now);
      }
    }
    this.rounds = new HeartbeatRounds(state, followers, firstOwnIndex, now);
    this.transfer = new LeadershipTransfer(state, followers, rounds);
    this.membership = new MembershipDriver(state, followers, firstOwnIndex, transfer, now);
    this.quiescence = new LeaderQuiescence(state, this, followers, now);
  }

  /**
   * Starts replication to a member. Figure 2, leader state: its next index follows the leader's
   * log, and its match index is 0.
   *
   * @param known the member's record in the configuration, or null
   */
  private void follow(String id, MembershipEntry.Member known, long now) {
    CoreSettings settings = state.settings();
    Inflights window = new Inflights(settings.inflightMessagesMax(), settings.inflightBytesMax());
    ClockDrift clock =
        new ClockDrift(settings.electionTimeoutNanos(), settings.clockDriftMaxPercent());
    long next = state.log().lastIndex() + 1;
    Progress follower = new Progress(id, next, window, clock, now);
    follower.expect(known == null || !known.isBound() ? 0 : known.incarnation());
    followers.put(id, follower);
  }

  /**
   * Appends the term's first entry, which lets earlier entries commit. Figure 2, leaders: sends the
   * first heartbeats.
   */
  void start(long now) {
    byte[] opening = state.takeOpening();
    if (opening == null
        && state.bootstrap().awaitsFirstEntry()
        && state.handshake().incarnation() != 0) {
      append(MembershipDriver.founding(state), now);
    } else if (opening == null) {
      append(EntryCodec.allocate(0), EntryType.NO_OP);
    } else {
      append(opening, EntryCodec.typeOf(opening));
    }
    rounds.sendRound(now);
  }

  @Override
  RoleKind kind() {
    return RoleKind.LEADER;
  }

  @Override
  long deadline() {
    return nextHeartbeat;
  }

  @Override
  String leaderId() {
    return state.nodeId();
  }

  /** Ignores followers that are so far behind that their entries are read from storage. */
  @Override
  long sharedIndex() {
    long shared = Long.MAX_VALUE;
    for (Progress follower : followers.values()) {
      long match = follower.matchIndex();
      if (state.log().entryIfCached(match + 1) != null) {
        shared = Math.min(shared, match);
      }
    }
    return shared;
  }

  /** Returns the index of the first entry of this leader's term. */
  long firstOwnIndex() {
    return firstOwnIndex;
  }

  Collection<Progress> followers() {
    return followers.values();
  }

  /** Appends one entry whose payload follows the header in {@code bytes}. */
  void append(byte[] bytes, EntryType type) {
    long index = state.log().lastIndex() + 1;
    byte[] unsealed =
        index == firstOwnIndex
            ? EntryCodec.withTermId(bytes, 1 + state.random(Long.MAX_VALUE))
            : bytes;
    LogEntry entry = codec.seal(unsealed, index, state.term(), type);
    state.log().append(entry);
    if (DiskReserve.isFor(entry)) {
      forReserve = entry;
    }
  }

  /** Appends a configuration, which takes effect immediately (§6). */
  private void append(MembershipEntry next, long now) {
    byte[] payload = MembershipCodec.encode(next);
    byte[] entry = EntryCodec.allocate(payload.length, EntryType.CONFIGURATION);
    System.arraycopy(payload, 0, entry, EntryCodec.HEADER_BYTES, payload.length);
    append(entry, EntryType.CONFIGURATION);
    Set<String> gone = new TreeSet<>(followers.keySet());
    for (MembershipEntry.Member member : next.members()) {
      gone.remove(member.id());
      Progress follower = followers.get(member.id());
      boolean isOther =
          follower == null || (member.isBound() && !follower.isOf(member.incarnation()));
      if (isOther && !member.id().equals(state.nodeId())) {
        follow(member.id(), member, now);
      }
    }
    for (String id : gone) {
      transfer.leaves(id);
      followers.remove(id);
    }
    rounds.renewLease(now);
  }

  private void updateMembership(long now) {
    MembershipEntry known = state.log().memberships().inForce();
    for (Progress follower : List.copyOf(followers.values())) {
      MembershipEntry.Member member = known.member(follower.nodeId());
      // An unbound member may use any directory, but a new one must be probed from scratch.
      boolean any = !known.isKnown() || (member != null && !member.isBound());
      if (any && membership.replacement(follower, now) >= 0) {
        follow(follower.nodeId(), null, now);
      }
    }
    MembershipEntry next = membership.next(now);
    if (next != null) {
      append(next, now);
    }
  }

  /** Starts a membership change, unless it is refused. */
  MembershipRequest.Answer changeMembers(MembershipRequest request, boolean dryRun, long now) {
    MembershipRequest.Answer answer = membership.begin(request, dryRun, now);
    boolean begins = answer.next() != null && answer.next() != state.log().memberships().inForce();
    if (begins && !dryRun) {
      append(answer.next(), now);
      state.stepped(Probe.Step.PROPOSE);
    }
    return answer;
  }

  /** Cancels the membership change in progress, if it is still pending. */
  MembershipRequest.Answer cancelChange(long now) {
    MembershipRequest.Answer answer = membership.cancel(now);
    if (answer.next() != null) {
      append(answer.next(), now);
      state.stepped(Probe.Step.PROPOSE);
    }
    return answer;
  }

  MembershipDriver membership() {
    return membership;
  }

  /** Figure 2, leaders: repeats the heartbeats, so that no follower times out. */
  @Override
  void tick(long now) {
    if (now - nextHeartbeat < 0) {
      return;
    }
    nextHeartbeat = now + state.settings().heartbeatNanos();
    if (stepsDown(now)) {
      return;
    }
    // The round announces what these steps change, so it comes last.
    transfer.tick(now);
    endStandIn(now);
    commitBeforeLeaving();
    updateMembership(now);
    retryStuckFollowers(now);
    rounds.lapseLease(now);
    quiescence.tick(now);
    if (!isQuiescent()) {
      rounds.sendRound(now);
    }
  }

  /** Ends the leadership without a quorum (thesis 6.2), or if the storage has stalled. */
  private boolean stepsDown(long now) {
    if (state.chooses(Choice.STEP_DOWN)) {
      state.becomeFollower(state.term(), null, "asked to", now);
    } else if (!rounds.quorumIsAlive(now)) {
      state.reached(Mark.CHECK_QUORUM_STEP_DOWN);
      state.becomeFollower(
          state.term(), null, "no quorum has answered for an election timeout", now);
    } else if (transfer.isDueForStall(now)) {
      transfer.fence(now);
    } else {
      return false;
    }
    return true;
  }

  private void endStandIn(long now) {
    if (isStandIn && state.isReady()) {
      transfer.transferAway(now);
    }
  }

  private void retryStuckFollowers(long now) {
    long stuckSince = now - state.settings().electionTimeoutNanos();
    for (Progress follower : followers.values()) {
      follower.allowProbe();
      askForReserve(follower);
      if (follower.stuckSince(stuckSince)) {
        state.reached(Mark.STUCK_FOLLOWER_PROBED);
        probe(follower, follower.matchIndex() + 1, "no answer to entries in flight");
      }
    }
  }

  /**
   * A removed leader must commit its whole log before the transfer, which may need the reserves.
   */
  private void commitBeforeLeaving() {
    if (transfer.holdsProposals()
        && !state.witnesses().isLocal()
        && !state.configuration().voters().contains(state.nodeId())
        && state.log().lastIndex()
            > Math.max(state.commitIndex(), forReserve == null ? 0 : forReserve.index())
        && followers.values().stream().anyMatch(Progress::usesReserve)) {
      append(EntryCodec.allocate(0), EntryType.NO_OP);
    }
  }

  /**
   * Sends an entry for the reserve out of order, because the commands before it may fill the
   * follower's window. The follower then accepts those commands.
   */
  private void askForReserve(Progress follower) {
    if (follower.usesReserve()
        && forReserve != null
        && forReserve.index() > Math.max(state.commitIndex(), follower.matchIndex())) {
      state.effects().send(follower.nodeId(), build(forReserve.index(), List.of(forReserve)));
    }
  }

  LeaderQuiescence quiescence() {
    return quiescence;
  }

  @Override
  boolean isQuiescent() {
    return quiescence.isQuiescent();
  }

  @Override
  void wake(WakeCause cause, long now) {
    quiescence.wake(cause, now);
  }

  @Override
  void livenessChanged(long now) {
    quiescence.livenessChanged(now);
  }

  /** Restarts the heartbeats after quiescence. */
  void resume(long now) {
    nextHeartbeat = now + state.settings().heartbeatNanos();
    rounds.sendRound(now);
  }

  @Override
  void onHeartbeatReply(String from, HeartbeatReply reply, long now) {
    Progress follower = answering(from, now);
    if (follower == null || endsTermForLoss(from, reply, now)) {
      return;
    }
    state.waits().electionSettled();
    noteRepair(follower, reply);
    rounds.answered(follower, reply, now);
    quiescence.answered(follower, reply, now);
  }

  /**
   * The acknowledgements of a follower that has lost entries in this term may be invalid, and only
   * a new term distinguishes them from later ones.
   */
  private boolean endsTermForLoss(String from, HeartbeatReply reply, long now) {
    boolean hasLost = reply.damagedTerm() == state.term();
    if (hasLost) {
      state.reached(Mark.DAMAGE_ENDS_TERM);
      state.becomeFollower(
          state.term(), null, from + " has lost entries that it acknowledged in this term", now);
    }
    return hasLost;
  }

  private void noteRepair(Progress follower, HeartbeatReply reply) {
    boolean wasDamaged = follower.isDamaged();
    if (follower.damaged(reply.damagedTerm() > 0)) {
      state.effects().notice(new Effects.DamageFound(follower.nodeId()));
    } else if (wasDamaged && !follower.isDamaged()) {
      // Its acknowledgements during the repair count from now on.
      advanceCommit();
    }
  }

  /**
   * Returns the sender's progress; null if the sender is not a follower, or if the reply comes from
   * another directory than the one being replicated to.
   */
  private Progress answering(String from, long now) {
    Progress follower = followers.get(from);
    if (follower == null || follower.isFrom(state.senderIncarnation(), now)) {
      return follower;
    }
    state.reached(Mark.OTHER_DIRECTORY_IGNORED);
    return null;
  }

  // --- leader operations ------------------------------------------------------------------------

  HeartbeatRounds rounds() {
    return rounds;
  }

  LeadershipTransfer transfer() {
    return transfer;
  }

  /**
   * Records that a follower is closing. After two election timeouts it has stopped or restarted.
   */
  void leaves(String peer, long now) {
    Progress follower = followers.get(peer);
    if (follower != null) {
      follower.leaves(now + 2 * state.settings().electionTimeoutNanos());
      transfer.leaves(peer);
    }
  }

  /** Returns whether the members that are not closing form a quorum. */
  boolean canCommit(long now) {
    return state.voters().reachedValue(1, followers, follower -> follower.isLeaving(now) ? 0 : 1)
        > 0;
  }

  /** See {@link Leadership#fullWitness}. */
  String fullWitness(long now) {
    String full = null;
    for (Progress follower : followers.values()) {
      if (follower.isDiskFull()
          && follower.runsAs(true)
          && rounds.isAlive(follower.nodeId(), now)) {
        full = follower.nodeId();
      }
    }
    return full == null
            || state.voters().reachedValue(1, followers, each -> storesCommands(each, now) ? 1 : 0)
                > 0
        ? null
        : full;
  }

  private boolean storesCommands(Progress follower, long now) {
    return !follower.isDiskFull() && follower.contacted() && rounds.isAlive(follower.nodeId(), now);
  }

  // --- replication ------------------------------------------------------------------------------

  @Override
  void onAppendEntriesReply(String from, AppendEntriesReply reply, long now) {
    Progress follower = answering(from, now);
    if (follower == null) {
      return;
    }
    follower.acks().answered(reply, now);
    if (reply.accepted()) {
      onAccepted(follower, reply, now);
    } else {
      onRefused(follower, reply);
    }
  }

  /** Figure 2, leaders: a success advances the follower's match index and next index. */
  private void onAccepted(Progress follower, AppendEntriesReply reply, long now) {
    state.requireInvariant(
        reply.matchIndex() <= state.log().lastIndex(),
        follower.nodeId() + " acknowledges an entry that this leader does not have",
        reply.matchIndex());
    boolean advanced = follower.accepted(reply.matchIndex(), now);
    // A late acknowledgement may end before the first entry that is still in the log.
    if (follower.state() != Progress.State.REPLICATE
        && follower.matchIndex() + 1 >= state.log().firstIndex()) {
      follower.becomeReplicate(now);
      state
          .effects()
          .notice(
              new Effects.ProgressChanged(
                  follower.nodeId(), Progress.State.REPLICATE, "common entry found"));
    }
    if (advanced) {
      advanceCommit();
    }
  }

  /** Figure 2, leaders: after a refusal, the leader retries with a lower next index. */
  private void onRefused(Progress follower, AppendEntriesReply reply) {
    long refused = reply.matchIndex();
    // A follower refuses an entry that it acknowledged in this term only if it has lost it. Its
    // next heartbeat reply reports that; retrying earlier would only cause a message storm.
    boolean stale =
        refused <= follower.matchIndex()
            || follower.state() == Progress.State.SNAPSHOT
            || (follower.state() == Progress.State.PROBE
                ? refused != follower.nextIndex() - 1
                : refused >= follower.nextIndex());
    if (stale) {
      state.reached(Mark.STALE_REFUSAL_IGNORED);
      return;
    }
    probe(follower, nextAfterRefusal(reply), "log differs before index " + (refused + 1));
  }

  /**
   * Returns the next index to probe. Entries of a higher term than the follower's at the refused
   * index cannot match, so each round trip skips a whole term on either side (§5.3, last
   * paragraphs).
   */
  private long nextAfterRefusal(AppendEntriesReply reply) {
    long refused = reply.matchIndex();
    if (reply.conflictTerm() == 0) {
      return Math.min(reply.conflictIndex(), refused);
    }
    LogView log = state.log();
    long candidate = log.lastIndexWithTermAtMost(reply.conflictTerm(), refused - 1);
    boolean sameTerm = log.termAt(candidate) == reply.conflictTerm();
    long next = sameTerm ? candidate + 1 : Math.min(candidate + 1, reply.conflictIndex());
    if (next < refused) {
      state.reached(Mark.CONFLICT_TERM_SKIPPED);
    }
    return Math.max(1, Math.min(next, refused));
  }

  private void probe(Progress follower, long next, String cause) {
    boolean news = follower.state() != Progress.State.PROBE;
    follower.becomeProbe(next);
    if (news) {
      state
          .effects()
          .notice(new Effects.ProgressChanged(follower.nodeId(), Progress.State.PROBE, cause));
    }
  }

  @Override
  void persisted(long seq, long now) {
    advanceCommit();
  }

  /**
   * Figure 2, leaders: commits the highest entry that is durable on a quorum, provided that it is
   * of this term; earlier entries commit with it (§5.4.2, figure 8). The leader counts only its own
   * durable entries.
   */
  private void advanceCommit() {
    LogView log = state.log();
    long index = state.voters().reachedValue(log.durableIndex(), followers, Progress::countedIndex);
    if (index <= state.commitIndex()) {
      return;
    }
    if (log.termAt(index) != state.term()) {
      state.reached(Mark.OLD_TERM_NOT_COMMITTED);
      return;
    }
    if (index > log.durableIndex()) {
      state.reached(Mark.COMMITTED_BEFORE_OWN_DISK);
    } else if (index == log.durableIndex() && index < log.lastIndex()) {
      state.reached(Mark.COMMITTED_BY_OWN_DISK);
    }
    state.commitTo(index);
    rounds.committed();
  }

  /** Fills each follower's window; called once at the end of a turn. */
  void replicate(long now) {
    quiescence.turnEnded(now);
    if (state.chooses(Choice.EARLY_HEARTBEAT)) {
      rounds.sendRound(now);
    }
    rounds.startRoundForReads(now);
    transfer.advance(now);
    for (Progress follower : followers.values()) {
      if (state.chooses(Choice.PROBE_ANEW)) {
        probe(follower, follower.matchIndex() + 1, "asked to");
      }
      if (needsSnapshot(follower) && involvesWitness(follower)) {
        sendStart(follower);
      } else if (needsSnapshot(follower) || offersAnyway(follower)) {
        sendOffer(follower);
      } else if (follower.state() == Progress.State.PROBE) {
        sendProbe(follower, now);
      } else {
        sendEntries(follower, now);
      }
    }
    lastBuilt = null;
  }

  private boolean needsSnapshot(Progress follower) {
    return follower.nextIndex() < state.log().firstIndex();
  }

  /** Returns whether a follower is offered a snapshot although the log has its next entries. */
  private boolean offersAnyway(Progress follower) {
    return follower.state() == Progress.State.SNAPSHOT
        || (follower.matchIndex() < state.snapshots().availableIndex()
            && state.snapshots().canOffer()
            && state.chooses(Choice.OFFER_SNAPSHOT)
            && !involvesWitness(follower));
  }

  private boolean involvesWitness(Progress follower) {
    return state.witnesses().isLocal() || state.witnesses().contains(follower.nodeId());
  }

  /**
   * Tells a witness where its log continues. If that is not safe yet, or this witness has no state
   * for a data member, it probes the start of the log with each heartbeat: the search for the last
   * common entry may have gone back too far.
   */
  private void sendStart(Progress follower) {
    LogView log = state.log();
    String id = follower.nodeId();
    long start = state.witnesses().contains(id) ? state.witnesses().startOf(id, followers) : 0;
    if (start == 0) {
      follower.becomeProbe(log.firstIndex());
      follower.probeSent();
      return;
    }
    becomeSnapshot(follower);
    if (!follower.probing() && !follower.isSuperseded()) {
      follower.probeSent();
      state.reached(Mark.WITNESS_START_OFFERED);
      state
          .effects()
          .send(
              id,
              new InstallSnapshot(
                  state.term(),
                  start,
                  log.termAt(start),
                  log.firstIndex() - 1,
                  log.memberships().inForce(),
                  state.histories().own(),
                  log.memberships().at(start)));
    }
  }

  /** Switches to a snapshot for each follower whose next entry was compacted. */
  void logCompacted() {
    for (Progress follower : followers.values()) {
      if (needsSnapshot(follower)) {
        becomeSnapshot(follower);
      }
    }
  }

  private void becomeSnapshot(Progress follower) {
    if (follower.state() != Progress.State.SNAPSHOT) {
      state.reached(Mark.SNAPSHOT_OFFERED);
      String cause =
          needsSnapshot(follower) ? "entry " + follower.nextIndex() + " is gone" : "asked to";
      follower.becomeSnapshot();
      state
          .effects()
          .notice(new Effects.ProgressChanged(follower.nodeId(), Progress.State.SNAPSHOT, cause));
    }
  }

  private void sendOffer(Progress follower) {
    becomeSnapshot(follower);
    Snapshots snapshots = state.snapshots();
    if (!snapshots.canOffer() || state.chooses(Choice.RENEW_SNAPSHOT)) {
      state.reached(Mark.SNAPSHOT_WANTED);
      state.effects().wantSnapshot();
    } else if (!follower.probing() && !follower.isSuperseded()) {
      // The replies of a new directory are ignored, so it would install one snapshot after another.
      follower.probeSent();
      state
          .effects()
          .send(
              follower.nodeId(),
              new InstallSnapshot(
                  state.term(),
                  snapshots.availableIndex(),
                  snapshots.availableTerm(),
                  needsSnapshot(follower) ? state.log().firstIndex() - 1 : wantedIndex(follower),
                  state.log().memberships().inForce(),
                  state.histories().own()));
    }
  }

  /** Returns the minimum snapshot index for a follower that could also be sent entries. */
  private long wantedIndex(Progress follower) {
    long newest = state.snapshots().availableIndex();
    return follower.installIndex() > 0 ? Math.min(newest, follower.installIndex()) : newest;
  }

  @Override
  void onInstallSnapshotReply(String from, InstallSnapshotReply reply, long now) {
    Progress follower = answering(from, now);
    if (follower == null || follower.state() != Progress.State.SNAPSHOT) {
      return;
    }
    if (!reply.installed()) {
      follower.installing(reply.lastIndex(), reply.bytesDone(), reply.bytesTotal());
      return;
    }
    long index = reply.lastIndex();
    state.requireInvariant(
        index <= state.log().lastIndex(),
        from + " has installed a snapshot beyond this leader's log",
        index);
    boolean advanced = follower.accepted(index, now);
    if (follower.matchIndex() + 1 >= state.log().firstIndex()) {
      follower.becomeReplicate(now);
      state
          .effects()
          .notice(
              new Effects.ProgressChanged(
                  from, Progress.State.REPLICATE, "everything up to " + index + " is installed"));
    } else {
      state.reached(Mark.SNAPSHOT_TOO_OLD_WHEN_INSTALLED);
    }
    if (advanced) {
      advanceCommit();
    }
  }

  /**
   * Returns the lowest index that a responsive follower still needs. With {@code installing},
   * considers only followers that fetch a snapshot, which may be silent for longer.
   */
  long retainFrom(boolean installing, long now) {
    long lowest = Long.MAX_VALUE;
    for (Progress follower : followers.values()) {
      boolean counts =
          installing
              ? follower.state() == Progress.State.SNAPSHOT
                  && now - follower.lastContact()
                      < SILENT_TIMEOUTS_MAX * state.settings().electionTimeoutNanos()
              : rounds.isAlive(follower.nodeId(), now);
      if (counts) {
        lowest = Math.min(lowest, follower.neededFrom(state.log().firstIndex()));
      }
    }
    return lowest;
  }

  private void sendProbe(Progress follower, long now) {
    if (!follower.probing()) {
      follower.acks().sent(follower.nextIndex() - 1, now);
      follower.probeSent();
      state.effects().send(follower.nodeId(), build(follower.nextIndex(), List.of()));
    }
  }

  /** Figure 2, leaders: sends the entries from the follower's next index on. */
  private void sendEntries(Progress follower, long now) {
    LogView log = state.log();
    CoreSettings settings = state.settings();
    while (follower.canSend() && follower.nextIndex() <= log.lastIndex()) {
      long next = follower.nextIndex();
      if (log.entryIfCached(next) == null) {
        follower.startLoading();
        long to = Math.min(log.durableIndex(), next + settings.appendEntriesMax() - 1);
        state.reached(Mark.ENTRIES_LOADED);
        state
            .effects()
            .load(
                new Effects.Load(
                    follower.nodeId(), state.term(), next, to, settings.appendBytesMax()));
        return;
      }
      send(follower, next, now);
      if (state.chooses(Choice.PAUSE_PIPELINE)) {
        return;
      }
    }
    if (follower.nextIndex() <= log.lastIndex() && !follower.canSend()) {
      state.reached(Mark.WINDOW_FULL);
    }
  }

  private void send(Progress follower, long next, long now) {
    AppendEntries message = lastBuilt;
    // Followers at the same position share one message object.
    if (message == null || message.prevLogIndex() != next - 1) {
      CoreSettings settings = state.settings();
      int entriesMax = state.chooses(Choice.APPEND_ONE_ENTRY) ? 1 : settings.appendEntriesMax();
      message = build(next, state.log().cachedFrom(next, entriesMax, settings.appendBytesMax()));
      lastBuilt = message;
    }
    follower.sent(message.lastIndex(), message.entryBytes(), now);
    state.effects().send(follower.nodeId(), message);
  }

  /** Sends the entries that were read for an {@link Effects.Load}, if they are still needed. */
  void loaded(Effects.Load load, List<LogEntry> entries, long now) {
    Progress follower = followers.get(load.peer());
    if (follower == null || !follower.isLoading(load.fromIndex())) {
      state.reached(Mark.LOAD_DISCARDED);
      return;
    }
    follower.stopLoading();
    boolean wanted =
        follower.state() == Progress.State.REPLICATE
            && !entries.isEmpty()
            && entries.get(0).index() == follower.nextIndex();
    if (wanted) {
      AppendEntries message = build(follower.nextIndex(), entries);
      follower.sent(message.lastIndex(), message.entryBytes(), now);
      state.effects().send(load.peer(), message);
    }
  }

  private AppendEntries build(long next, List<LogEntry> entries) {
    long prevTerm = state.log().termAt(next - 1);
    long prevId = state.log().lineage().idAt(next - 1);
    return new AppendEntries(
        state.term(), next - 1, prevTerm, state.commitIndex(), entries, prevId);
  }
}
