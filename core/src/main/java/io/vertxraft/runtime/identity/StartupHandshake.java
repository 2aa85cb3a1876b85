package io.vertxraft.runtime.identity;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.NodeState;
import io.vertxraft.RestartCheck;
import io.vertxraft.consensus.Histories;
import io.vertxraft.consensus.Quorum;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.consensus.StrictRestart;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.IntroductionReply;
import io.vertxraft.protocol.IntroductionRequest;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.protocol.RaftMessage;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.context.Rejections;
import io.vertxraft.runtime.peers.CurrentMembers;
import io.vertxraft.runtime.recovery.SecondGroup;
import io.vertxraft.spi.RaftScheduler;
import io.vertxraft.spi.StorageException;
import java.lang.System.Logger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Runs the startup handshake, and stops a member whose directory belongs to another group or
 * another {@linkplain Histories history}. A member that starts with entries accepts nothing from a
 * peer before the core has compared their logs. Confined to the node's context.
 */
public final class StartupHandshake {
  private static final Logger LOG = Logs.of(StartupHandshake.class);

  /** Election timeouts for which a conflict with a silent non-member is still reported. */
  private static final int ACTIVE_TIMEOUTS = 10;

  private final MemberContext parts;
  private final RaftCore core;
  private final MemberIdentity identity;
  private final ForeignGroups foreignGroups;
  private final LongConsumer claimed;

  private final CommitMarker marker;
  private final SplitBrain splitBrain;

  /** The peers whose group was forced to continue without this member, each with the details. */
  private final Map<String, String> successors = new TreeMap<>();

  /** The members whose logs have the same history as the local one. */
  private final Set<String> known = new TreeSet<>();

  /** The origin of the last message that was admitted from each node. */
  private final Map<String, Origin> origins = new HashMap<>();

  private final Map<String, Long> askedAt = new HashMap<>();

  /** The conflicting peers whose log names other voters than the local one. */
  private final Set<String> otherElectorates = new TreeSet<>();

  /** Those of them whose configuration is a later one that lists this member. */
  private final Set<String> laterElectorates = new TreeSet<>();

  /** When each conflicting peer was last heard. */
  private final Map<String, Long> conflictHeardAt = new HashMap<>();

  private final Promise<Void> done = Promise.promise();

  /** Whether the member started with log entries to compare. */
  private boolean compares;

  private RaftScheduler.Timer timer;
  private boolean stopped;

  /** Whether a leader of this member's own group has answered. */
  private boolean isLed;

  /** Whether this member has led or followed since it started. */
  private boolean hasHadLeader;

  private boolean isEnding;

  /** The error to report if the group was forced to continue without this member, or null. */
  private String leftBehind;

  /**
   * Creates the handshake of one start.
   *
   * @param claimed takes the identity of the existing group when this member's turns out to be a
   *     second one
   */
  public StartupHandshake(
      MemberContext parts,
      MemberIdentity identity,
      ForeignGroups foreignGroups,
      LongConsumer claimed) {
    this.foreignGroups = foreignGroups;
    this.claimed = claimed;
    this.parts = parts;
    this.core = parts.core();
    this.identity = identity;
    this.marker = new CommitMarker(parts);
    this.splitBrain = new SplitBrain(parts);
  }

  /** Starts the handshake. */
  public void start() {
    compares = core.handshake().incarnation() != 0 && core.log().lastIndex() > 0;
    compares &= !core.handshake().isSkipped();
    if (parts.options().getRestartCheck() == RestartCheck.STRICT) {
      requireStrictCheck();
    }
    askAll();
  }

  private void requireStrictCheck() {
    if (core.handshake().incarnation() == 0) {
      throw new IllegalStateException(
          "restartCheck is STRICT, but the storage or the transport does not support incarnations:"
              + " use one that does, or set restartCheck to BEST_EFFORT");
    }
    if (!core.handshake().isSkipped()) {
      core.handshake().strict().require();
    }
  }

  /** Follows the leader, the commit mark and the conflicts; called at the end of each turn. */
  public void turnEnded() {
    hasHadLeader = hasHadLeader || core.leaderId() != null;
    marker.turnEnded();
    endIfOutvoted();
  }

  /**
   * Returns a future that completes when the peers have reported their group or the handshake has
   * timed out. A member that does not belong to their group fails before that.
   */
  public Future<Void> done() {
    return done.future();
  }

  public void stop() {
    stopped = true;
    marker.stop();
    done.tryComplete();
    if (timer != null) {
      timer.cancel();
    }
  }

  // --- requests ---------------------------------------------------------------------------------

  private void askAll() {
    long now = parts.scheduler().nanoTime();
    if (identity.origin().groupId() == 0) {
      done.tryComplete();
    }
    completeIfOver(now);
    boolean areOver = core.handshake().areOver(now);
    // Keep querying late peers for as long as that may help to elect a leader.
    boolean needsLatePeers = compares && core.leaderId() == null;
    List<String> late =
        core.configuration().members().stream()
            .filter(id -> !id.equals(core.nodeId()))
            .filter(id -> !areOver || (needsLatePeers && !core.handshake().hasAnswered(id)))
            .toList();
    boolean awaitsEntries = !core.histories().awaited().isEmpty();
    boolean waits = core.handshake().strict().isWaiting() || awaitsEntries;
    if (stopped || (areOver && late.isEmpty() && !waits)) {
      return;
    }
    parts.host().step(raft -> raft.handshake().lookAround(now));
    Set<String> asked = new TreeSet<>(areOver && waitsForLatePeers() ? List.of() : late);
    if (areOver && asked.isEmpty() && !waits) {
      return;
    }
    asked.addAll(awaitedMembers());
    if (awaitsEntries && core.leaderId() == null) {
      // Only the reports of all voters show whether one of priority 0 has to lead.
      asked.addAll(core.configuration().voters());
      asked.remove(core.nodeId());
    }
    asked.forEach(member -> ask(member, now));
    boolean polls =
        core.handshake().isOver(now)
            && (core.bootstrap().awaitsFirstEntry() || waitsForLatePeers());
    long pauseMs =
        polls
            ? parts.options().getElectionTimeoutMs() / 2
            : parts.options().getHeartbeatIntervalMs();
    long pause = TimeUnit.MILLISECONDS.toNanos(Math.max(1, pauseMs));
    timer =
        parts
            .scheduler()
            .schedule(polls ? parts.shared().supervision().pollNanos(pause) : pause, this::askAll);
  }

  /**
   * Returns whether late peers are queried only when they are first heard. A host may open
   * thousands of replicas long before its peers do.
   */
  private boolean waitsForLatePeers() {
    return compares && parts.shared().isHosted();
  }

  /** Returns the voters that the strict check waits for, and whose addresses the log has. */
  private List<String> awaitedMembers() {
    return core.handshake().strict().awaited().stream()
        .filter(core.configuration()::isMember)
        .toList();
  }

  private void ask(String member, long now) {
    askedAt.put(member, now);
    int round = core.handshake().strict().round();
    parts
        .peers()
        .introduce(member, id -> core.handshake().request(id, member, core.isFounded()))
        .onSuccess(answer -> answered(member, round, answer));
  }

  private void answered(String member, int round, IntroductionReply answer) {
    if (identity.origin().groupId() == 0
        && !core.handshake().isNew()
        && answer.ancestry().leftBehind(0)) {
      // Both belong to a group that an earlier version bootstrapped without an identity.
      leftBehind(member, answer.ancestry());
      return;
    }
    long now = parts.scheduler().nanoTime();
    Origin origin = origins.getOrDefault(member, Origin.NONE);
    StrictRestart strict = core.handshake().strict();
    int before = strict.round();
    parts.host().step(raft -> raft.handshake().answered(member, origin, answer, round, now));
    otherElectorates.remove(member);
    laterElectorates.remove(member);
    if (core.histories().conflictsWith(member)) {
      if (answer.members().isKnown()
          && !answer.members().configuration().voters().equals(core.configuration().voters())) {
        otherElectorates.add(member);
        if (isLater(answer.members())) {
          laterElectorates.add(member);
        }
      }
      endIfOutvoted();
      return;
    }
    known.add(member);
    isLed |= answer.leads();
    if (answer.leads() && answer.members().isKnown()) {
      noteListing(answer.members().member(core.nodeId()) != null);
    }
    successors.remove(member);
    if (strict.round() != before) {
      awaitedMembers().forEach(voter -> ask(voter, now));
    }
    if (waitsForLatePeers()) {
      // The host may have delayed a campaign for lack of this peer.
      parts.host().lookAtDeadline();
    }
    completeIfOver(now);
  }

  /** An empty node that only its own options list must be added; it has not lost its disk. */
  private void noteListing(boolean isListed) {
    NodeState before = CurrentMembers.state(parts.options(), core);
    core.bootstrap().listedByLeader(isListed);
    if (before != NodeState.WAITING
        && CurrentMembers.state(parts.options(), core) == NodeState.WAITING) {
      LOG.log(
          Logger.Level.WARNING,
          () ->
              "the option members lists this node, but its group exists and does not; "
                  + Rejections.notLeader(parts).getMessage());
    }
  }

  private boolean isLater(MembershipEntry theirs) {
    return theirs.member(core.nodeId()) != null
        && theirs.change().version() > core.log().memberships().inForce().change().version();
  }

  /** Completes the handshake if it is over, unless the member is about to fail its start. */
  private void completeIfOver(long now) {
    if (!isEnding && core.handshake().isOver(now)) {
      done.tryComplete();
    }
  }

  // --- replies ----------------------------------------------------------------------------------

  /** Compares the log of a starting peer, and answers with what this member knows of it. */
  public void answer(String from, Origin sender, IntroductionRequest request) {
    long now = parts.scheduler().nanoTime();
    parts.host().step(raft -> raft.handshake().requested(from, sender, request, now));
    successors.remove(from);
    // Without a history in the request, only a reply shows whether a conflict has begun or ended.
    boolean isUnclear =
        !request.history().isKnown()
            && request.contradicts() != core.histories().conflictsWith(from);
    boolean isLate =
        waitsForLatePeers()
            && !core.handshake().hasAnswered(from)
            && !core.histories().conflictsWith(from);
    if ((isUnclear || isLate) && core.configuration().isMember(from) && isDue(from)) {
      ask(from, now);
    }
    if (core.handshake().mayAnswer(request)) {
      parts.peers().send(from, core.introduce(request.requestId(), from, sender.incarnation()));
    }
  }

  // --- conflicting peers ------------------------------------------------------------------------

  /** Returns whether to accept a message, which requires the same group and the same history. */
  public boolean admits(String from, Origin sender, Message message) {
    if (identity.isForeign(from, sender, message)) {
      foreign(from, sender, message);
      return false;
    }
    if (sender.incarnation() != 0) {
      origins.put(from, sender);
    }
    foreignGroups.heardOwn(from);
    if (core.histories().conflictsWith(from)) {
      conflictHeardAt.put(from, parts.scheduler().nanoTime());
    }
    if (!(message instanceof RaftMessage)) {
      if (identity.origin().groupId() == 0 || core.handshake().isNew()) {
        boolean founded = message instanceof IntroductionRequest request && request.founded();
        long now = parts.scheduler().nanoTime();
        parts.host().step(raft -> raft.bootstrap().heard(from, sender, founded, now));
      }
      return true;
    }
    // A member that was added while this one was down cannot be queried until the log has its
    // address. The core still refuses its entries if they contradict the commit mark.
    boolean isCompared =
        !compares
            || sender.incarnation() == 0
            || known.contains(from)
            || !core.configuration().isMember(from);
    if (isCompared && !isStranger(from)) {
      return true;
    }
    if (isDue(from)) {
      ask(from, parts.scheduler().nanoTime());
    }
    return false;
  }

  private boolean isStranger(String peer) {
    return core.histories().conflictsWith(peer) || successors.containsKey(peer);
  }

  /** Returns the peers whose messages are dropped, each with the reason and the remedy. */
  private Map<String, String> strangers() {
    Map<String, String> texts = new TreeMap<>(successors);
    core.histories()
        .conflicts()
        .forEach((peer, conflict) -> texts.put(peer, ConflictTexts.ofPeer(parts, conflict)));
    return texts;
  }

  /** Returns whether a heartbeat interval has passed since the last request to a member. */
  private boolean isDue(String member) {
    long now = parts.scheduler().nanoTime();
    long pause = TimeUnit.MILLISECONDS.toNanos(parts.options().getHeartbeatIntervalMs());
    return now - askedAt.getOrDefault(member, now - pause) >= pause;
  }

  private void foreign(String from, Origin sender, Message message) {
    foreignGroups.heardForeign(from, sender, message);
    splitBrain.heard(from, sender, message);
    if (message instanceof IntroductionRequest request) {
      parts.peers().send(from, core.introduce(request.requestId(), from, 0));
      if (request.claim().isKnown()) {
        considerClaim(sender.groupId(), request);
      }
    } else if (message instanceof IntroductionReply answer
        && answer.ancestry().leftBehind(identity.origin().groupId())) {
      leftBehind(from, answer.ancestry());
    }
  }

  private void considerClaim(long claimant, IntroductionRequest request) {
    long own = identity.origin().groupId();
    switch (SecondGroup.judge(parts, own, claimant, request, hasHadLeader)) {
      case LEFT_BEHIND -> leftBehind(request.claim().ancestry());
      case SECOND_GROUP -> claimed.accept(claimant);
      case WRONG_DIRECTORY -> {
        if (isAlone()) {
          endSoon(() -> foreignGroups.wrongDirectory(claimant), this::isAlone);
        }
      }
      case UNFOUNDED -> {}
    }
  }

  /**
   * Returns whether this node has met neither a leader nor a member of its group since it started.
   */
  private boolean isAlone() {
    return !hasHadLeader && known.isEmpty();
  }

  /**
   * Handles the report that the group lost its quorum and was forced to continue without this
   * member. The member waits for a leader of its own group before it fails, so that a working group
   * is never told to discard its data.
   */
  private void leftBehind(String member, MembershipEntry.Ancestry ancestry) {
    successors.put(member, ancestry.words());
    leftBehind(ancestry);
  }

  private void leftBehind(MembershipEntry.Ancestry ancestry) {
    String remedy =
        parts.shared().isHosted()
            ? "copy what is still needed, then stop this replica and add the node to the group, which deletes it"
            : "move it away, and start with an empty one";
    leftBehind =
        format(
            "the storage directory of '%s' has obsolete data of group '%s': %s; it may hold the only copy of writes that the recovery lost: %s",
            core.nodeId(), parts.options().getGroupId(), ancestry.words(), remedy);
    endSoon(() -> leftBehind, () -> !isLed && core.leaderId() == null);
  }

  /** Fails this member if a quorum has elected a leader of another history. */
  private void endIfOutvoted() {
    if (core.histories().hasConflicts() && !isEnding && !stopped && rivalLeader() != null) {
      endSoon(() -> ConflictTexts.ofOwn(parts, rivalLeader()), () -> rivalLeader() != null);
    }
  }

  /**
   * Returns a conflicting peer that leads; null if there is none, or this member has a leader or
   * may get one. A leader of earlier voters, such as a copy from when it was the only one, proves
   * nothing about the local quorum. One of later voters shows that this member is such a copy.
   */
  private Map.Entry<String, Histories.Conflict> rivalLeader() {
    Histories histories = core.histories();
    Configuration own = core.configuration();
    // A sole member has no address to ask, and only a leader that lists it would contact it.
    boolean isSole = own.members().equals(Set.of(core.nodeId()));
    for (Map.Entry<String, Histories.Conflict> peer : histories.conflicts().entrySet()) {
      if (peer.getValue().leads() && (isSole || laterElectorates.contains(peer.getKey()))) {
        return peer;
      }
    }
    String leader = core.leaderId();
    if (leader != null && !histories.conflictsWith(leader)) {
      return null;
    }
    boolean mayHaveQuorum = Quorum.reached(own, id -> !histories.conflictsWith(id));
    return histories.conflicts().entrySet().stream()
        .filter(peer -> peer.getValue().leads())
        .filter(
            peer ->
                !mayHaveQuorum
                    || (own.isVoter(peer.getKey()) && !otherElectorates.contains(peer.getKey())))
        .findFirst()
        .orElse(null);
  }

  /**
   * Fails the member because it has the wrong directory, after a delay in which peers may supply
   * more details.
   *
   * @param why the error message, unless the group turns out to have continued without this member
   * @param isSure checked after the delay; the member fails only if it returns true
   */
  private void endSoon(Supplier<String> why, BooleanSupplier isSure) {
    if (isEnding) {
      return;
    }
    isEnding = true;
    // Long enough for a round trip, even on a busy machine.
    long pause = parts.electionTimeoutNanos();
    endAfter(parts.scheduler().nanoTime() + pause, why, isSure);
  }

  private void endAfter(long deadline, Supplier<String> why, BooleanSupplier isSure) {
    long now = parts.scheduler().nanoTime();
    if (!stopped && now < deadline) {
      // Only a handshake reply shows whether their group has continued without this member.
      strangers().keySet().stream().filter(this::isDue).toList().forEach(from -> ask(from, now));
      long pause = TimeUnit.MILLISECONDS.toNanos(parts.options().getHeartbeatIntervalMs());
      parts
          .scheduler()
          .schedule(Math.min(pause, deadline - now), () -> endAfter(deadline, why, isSure));
      return;
    }
    isEnding = false;
    if (!stopped && isSure.getAsBoolean()) {
      parts
          .failed()
          .accept(
              new StorageException(
                  StorageException.Kind.WRONG_OWNER, leftBehind == null ? why.get() : leftBehind));
    }
    completeIfOver(now);
  }

  /**
   * Returns why a member's messages are dropped, or null. Also returns null while this member
   * suspects its own directory and is about to fail.
   */
  public String trouble(String member) {
    if (isEnding) {
      return null;
    }
    return isStranger(member) ? strangers().get(member) : foreignGroups.trouble(member);
  }

  private boolean isActive(String peer) {
    Long heardAt = conflictHeardAt.get(peer);
    long timeout = parts.electionTimeoutNanos();
    return heardAt != null && parts.scheduler().nanoTime() - heardAt < ACTIVE_TIMEOUTS * timeout;
  }

  /** Returns the text of the alarm of a {@link SplitBrain}, or null. */
  public String splitBrain() {
    return splitBrain.alarm();
  }

  /** Returns the text of an alarm for each node whose messages are not accepted, by its id. */
  public Map<String, String> alarms() {
    if (isEnding || core.eligibility().isFenced()) {
      // The fault lies with this node, which reports that separately.
      return Map.of();
    }
    Map<String, String> alarms = foreignGroups.alarms();
    strangers()
        .forEach(
            (id, why) -> {
              if (core.configuration().isMember(id) || isActive(id)) {
                alarms.put(id, id + " is ignored: " + why);
              }
            });
    return alarms;
  }
}
