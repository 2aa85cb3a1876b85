package io.vertxraft.runtime.identity;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.consensus.LogView;
import io.vertxraft.consensus.Quorum;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.IntroductionReply;
import io.vertxraft.protocol.IntroductionRequest;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.LogSample;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.protocol.RaftMessage;
import io.vertxraft.runtime.context.GuardedCalls;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.context.PeerCalls;
import io.vertxraft.spi.RaftScheduler;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.Transport;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Runs the startup handshake, and keeps apart logs that do not belong together: those of two groups
 * of the same name, and those restored from two backups. A member accepts nothing from a peer
 * before it knows that both have the same history. Confined to the node's context.
 */
public final class StartupHandshake {
  /** Election timeouts for which a peer's report of conflicting histories remains valid. */
  private static final int ACCUSED_TIMEOUTS = 4;

  private final MemberContext parts;
  private final RaftCore core;
  private final MemberIdentity identity;
  private final Consumer<Throwable> failureSink;
  private final ForeignGroups foreignGroups;
  private final LongConsumer claimed;

  /** The peers whose messages are dropped, each with the reason and the remedy. */
  private final Map<String, String> strangers = new TreeMap<>();

  /**
   * The peers that report conflicting histories, with the time of their last report. Reports expire
   * because the other side may have been given a new directory, so a peer repeats its report for as
   * long as it sees the conflict.
   */
  private final Map<String, Long> accusedAt = new HashMap<>();

  /** The members whose logs have the same history as the local one. */
  private final Set<String> known = new TreeSet<>();

  /** The last replies of the known members whose logs ended among the compacted local entries. */
  private final Map<String, IntroductionReply> outdated = new HashMap<>();

  /** The origin of the last message that was admitted from each node. */
  private final Map<String, Origin> origins = new HashMap<>();

  private final Map<String, Long> askedAt = new HashMap<>();

  /** The index at which to compare a member's log, if not the end of the local log. */
  private final Map<String, Long> comparedAt = new HashMap<>();

  private final Promise<Void> done = Promise.promise();

  /** Whether the member started with log entries to compare. */
  private boolean compares;

  private Transport.Endpoint endpoint;
  private PeerCalls peerCalls;
  private RaftScheduler.Timer timer;
  private boolean stopped;

  /** Whether a leader of this member's own group has answered. */
  private boolean isLed;

  /** Whether this member has led or followed since it started. */
  private boolean hasHadLeader;

  private boolean isEnding;

  /** Whether this member is certain to fail because it has another history. */
  private boolean isExposed;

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
      LongConsumer claimed,
      Consumer<Throwable> failureSink) {
    this.foreignGroups = foreignGroups;
    this.claimed = claimed;
    this.parts = parts;
    this.core = parts.core();
    this.identity = identity;
    this.failureSink = failureSink;
  }

  /** Sets the transport endpoint and starts the handshake. */
  public void start(Transport.Endpoint newEndpoint, PeerCalls newPeerCalls) {
    endpoint = newEndpoint;
    peerCalls = newPeerCalls;
    compares = core.introductions().incarnation() != 0 && core.log().lastIndex() > 0;
    compares &= !core.introductions().isSkipped();
    if (core.introductions().incarnation() != 0) {
      // Allow for a connection attempt that fails just before this node listens, and for the
      // heartbeat that follows the next attempt.
      long heartbeat = TimeUnit.MILLISECONDS.toNanos(parts.options().getHeartbeatIntervalMs());
      core.bootstrap()
          .listenUntil(parts.scheduler().nanoTime() + 2 * (endpoint.redialNanos() + heartbeat));
    }
    askAll();
  }

  /** Records whether this member has a leader; called at the end of each turn. */
  public void turnEnded() {
    hasHadLeader = hasHadLeader || core.leaderId() != null;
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
    done.tryComplete();
    if (timer != null) {
      timer.cancel();
    }
  }

  // --- requests ---------------------------------------------------------------------------------

  private void askAll() {
    long now = parts.scheduler().nanoTime();
    if (identity.origin().groupId() == 0 && !isAboutToLeadAlone(now)) {
      done.tryComplete();
    }
    completeIfOver(now);
    boolean areOver = core.introductions().areOver(now);
    // Keep querying late peers for as long as that may help to elect a leader.
    List<String> asked =
        core.configuration().members().stream()
            .filter(id -> !id.equals(core.nodeId()))
            .filter(id -> !areOver || !core.introductions().hasAnswered(id))
            .toList();
    if (stopped || (areOver && (asked.isEmpty() || core.leaderId() != null || !compares))) {
      return;
    }
    parts.host().step(raft -> raft.introductions().lookAround(now));
    if (areOver && waitsForLatePeers()) {
      return;
    }
    asked.forEach(member -> ask(member, now));
    boolean polls =
        core.bootstrap().awaitsFirstEntry()
            && core.introductions().isOver(now)
            && !core.bootstrap().isListening(now);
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

  /** The start of a sole initial member includes its listening period: it leads right after. */
  private boolean isAboutToLeadAlone(long now) {
    return core.bootstrap().isListening(now)
        && core.configuration().members().equals(Set.of(core.nodeId()));
  }

  private void ask(String member, long now) {
    askedAt.put(member, now);
    long last = core.log().durableIndex();
    long index = Math.min(last, comparedAt.getOrDefault(member, last));
    long committed = core.commitIndex();
    peerCalls
        .introduce(member, core.isFounded(), index, strangers.containsKey(member))
        .onSuccess(answer -> compare(member, index, committed, answer));
  }

  private void compare(String member, long asked, long committed, IntroductionReply answer) {
    if (identity.origin().groupId() == 0
        && !core.introductions().isNew()
        && answer.ancestry().leftBehind(0)) {
      // Both belong to a group that an earlier version bootstrapped without an identity.
      leftBehind(member, answer.ancestry());
      return;
    }
    LogSample theirs = answer.sample();
    long common = CommonHistory.lastIndex(core.log(), answer);
    if (common == CommonHistory.CONTRADICTED) {
      contradicted(member, theirs.lastIndex(), theirs.lastTerm(), answer.leads());
      return;
    }
    if (CommonHistory.lacksCommitted(core.log(), answer)
        || CommonHistory.contradictsCommitted(core.log(), committed, core.term(), answer)
        || core.bootstrap().hasOtherImport(origins.getOrDefault(member, Origin.NONE), answer)) {
      contradicted(member, answer.commitIndex(), answer.commitTerm(), answer.leads());
      return;
    }
    boolean isFurtherUp = theirs.lastIndex() > common && asked > common;
    if (common != CommonHistory.NOTHING && isFurtherUp) {
      comparedAt.put(member, common);
      ask(member, parts.scheduler().nanoTime());
      return;
    }
    if (!isComparable(theirs)) {
      introduced(member, answer);
      return;
    }
    read(theirs.firstIndex(), theirs.lastIndex())
        .onSuccess(
            entries -> {
              // The entries may have been replaced during the read.
              if (LogSample.of(entries).equals(theirs) || !isComparable(theirs)) {
                introduced(member, answer);
              } else {
                contradicted(member, theirs.lastIndex(), theirs.lastTerm(), answer.leads());
              }
            });
  }

  /** Returns whether the local log holds the sampled range and has the same term at its end. */
  private boolean isComparable(LogSample theirs) {
    LogView log = core.log();
    return theirs.firstIndex() > 0
        && theirs.firstIndex() >= log.firstIndex()
        && theirs.lastIndex() <= log.durableIndex()
        && log.termAt(theirs.lastIndex()) == theirs.lastTerm();
  }

  private void introduced(String member, IntroductionReply answer) {
    long now = parts.scheduler().nanoTime();
    known.add(member);
    long end = Math.max(answer.sample().lastIndex(), answer.commitIndex());
    if (end < core.log().firstIndex() - 1) {
      outdated.put(member, answer);
    } else {
      outdated.remove(member);
    }
    comparedAt.remove(member);
    isLed |= answer.leads();
    strangers.remove(member);
    accusedAt.remove(member);
    Origin origin = origins.getOrDefault(member, Origin.NONE);
    parts.host().step(raft -> raft.introductions().answered(member, origin, answer, now));
    if (waitsForLatePeers()) {
      // The host may have delayed a campaign for lack of this peer.
      parts.host().lookAtDeadline();
    }
    completeIfOver(now);
  }

  /** Completes the handshake if it is over, unless the member is about to fail its start. */
  private void completeIfOver(long now) {
    if (!isEnding && core.introductions().isOver(now) && !isAboutToLeadAlone(now)) {
      done.tryComplete();
    }
  }

  // --- replies ----------------------------------------------------------------------------------

  /** Answers a starting peer with what this member knows of it, and with a log sample. */
  public void answer(String from, Origin sender, IntroductionRequest request) {
    IntroductionReply answer = core.introduce(request.requestId(), from, sender.incarnation());
    if (request.contradicts()) {
      strangers.put(from, "it reports that its log conflicts with the local log");
      accusedAt.put(from, parts.scheduler().nanoTime());
    } else {
      strangers.remove(from);
      accusedAt.remove(from);
    }
    boolean isPeer = core.configuration().isMember(from) && !strangers.containsKey(from);
    if (waitsForLatePeers() && isPeer && !core.introductions().hasAnswered(from) && isDue(from)) {
      ask(from, parts.scheduler().nanoTime());
    }
    LogView log = core.log();
    long last = Math.min(request.lastIndex(), log.durableIndex());
    long first = Math.max(log.firstIndex(), last - LogSample.ENTRIES_MAX + 1);
    if (core.introductions().incarnation() == 0 || last < first) {
      endpoint.send(from, answer);
      return;
    }
    sample(first, last)
        .onComplete(
            read -> endpoint.send(from, read.succeeded() ? answer.with(read.result()) : answer));
  }

  /** Samples a range, or only its last entry if the range is too large or unreadable. */
  private Future<LogSample> sample(long first, long last) {
    return read(first, last)
        .compose(
            entries ->
                entries.get(entries.size() - 1).index() == last
                    ? Future.succeededFuture(entries)
                    : read(last, last),
            unreadable -> read(last, last))
        .map(LogSample::of);
  }

  private Future<List<LogEntry>> read(long first, long last) {
    return GuardedCalls.guarded(() -> parts.storage().read(first, last, LogSample.BYTES_MAX));
  }

  // --- conflicting peers ------------------------------------------------------------------------

  /** Returns whether to accept a message, which requires the same group and the same history. */
  public boolean admits(String from, Origin sender, Message message) {
    if (identity.isForeign(from, sender, message)) {
      foreign(from, sender, message);
      return false;
    }
    noteOrigin(from, sender);
    foreignGroups.heardOwn(from);
    if (!(message instanceof RaftMessage)) {
      if (identity.origin().groupId() == 0 || core.introductions().isNew()) {
        boolean founded = message instanceof IntroductionRequest request && request.founded();
        long now = parts.scheduler().nanoTime();
        parts.host().step(raft -> raft.bootstrap().heard(from, sender, founded, now));
      }
      return true;
    }
    if (isExposed) {
      return false;
    }
    if (strangers.containsKey(from) && !isForgiven(from)) {
      if (!accusedAt.containsKey(from) && isDue(from)) {
        ask(from, parts.scheduler().nanoTime());
      }
      return false;
    }
    // A member that was added while this one was down cannot be queried until the log has its
    // address. It has queried this member, and does the comparison itself.
    boolean canBeAsked = core.configuration().isMember(from);
    boolean isKnown = known.contains(from) && !isUncheckedLeader(from, message);
    if (!compares || sender.incarnation() == 0 || isKnown || !canBeAsked) {
      return true;
    }
    if (isDue(from)) {
      ask(from, parts.scheduler().nanoTime());
    }
    return false;
  }

  /**
   * Returns whether this member's first leader has to be queried again. Its log was too short to
   * compare, which is normal for a follower, but not for the leader of a later term.
   */
  private boolean isUncheckedLeader(String from, Message message) {
    IntroductionReply answer = hasHadLeader ? null : outdated.get(from);
    return answer != null
        && MemberIdentity.isOfLeader(message)
        && message instanceof RaftMessage ofLeader
        && ofLeader.term() >= core.term()
        && !(answer.leads() && answer.term() == ofLeader.term());
  }

  /** Returns whether a peer's report of conflicting histories has expired, and if so drops it. */
  private boolean isForgiven(String member) {
    Long at = accusedAt.get(member);
    long patience =
        TimeUnit.MILLISECONDS.toNanos(ACCUSED_TIMEOUTS * parts.options().getElectionTimeoutMs());
    if (at == null || parts.scheduler().nanoTime() - at < patience) {
      return false;
    }
    accusedAt.remove(member);
    strangers.remove(member);
    // Compare its log again.
    known.remove(member);
    return true;
  }

  /** Records a peer's origin. A new incarnation clears any conflict with the old directory. */
  private void noteOrigin(String member, Origin origin) {
    Origin before = origins.get(member);
    if (origin.incarnation() == 0 || origin.equals(before)) {
      return;
    }
    origins.put(member, origin);
    boolean isOther = before != null && before.incarnation() != origin.incarnation();
    if (isOther && strangers.remove(member) != null) {
      known.remove(member);
    }
  }

  /** Returns whether a heartbeat interval has passed since the last request to a member. */
  private boolean isDue(String member) {
    long now = parts.scheduler().nanoTime();
    long pause = TimeUnit.MILLISECONDS.toNanos(parts.options().getHeartbeatIntervalMs());
    return now - askedAt.getOrDefault(member, now - pause) >= pause;
  }

  private void foreign(String from, Origin sender, Message message) {
    foreignGroups.heardForeign(from, sender, message);
    if (message instanceof IntroductionRequest request) {
      endpoint.send(from, core.introduce(request.requestId(), from, 0));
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
    strangers.put(member, ancestry.words());
    leftBehind(ancestry);
  }

  private void leftBehind(MembershipEntry.Ancestry ancestry) {
    String remedy =
        parts.shared().isHosted()
            ? "copy what is still needed, then stop this replica and add the node to the group, which deletes it"
            : "move it away, and start with bootstrap set to never";
    leftBehind =
        format(
            "the storage directory of '%s' has obsolete data of group '%s': %s; it may hold the only copy of writes that the recovery lost: %s",
            core.nodeId(), parts.options().getGroupId(), ancestry.words(), remedy);
    endSoon(() -> leftBehind, () -> !isLed && core.leaderId() == null);
  }

  private void contradicted(String member, long index, long term, boolean leads) {
    comparedAt.remove(member);
    String where = format("up to entry %d of term %d", index, term);
    boolean isNews = !strangers.containsKey(member);
    stranger(
        member,
        leads,
        format(
            "its log and the local log have different entries %s, as after a restore from"
                + " two backups",
            where),
        format(
            "has different entries %s from that of %%s, as after a restore from two backups"
                + " of group '%s'",
            where, parts.options().getGroupId()));
    if (isNews && !stopped) {
      // Notify the peer of the conflict.
      ask(member, parts.scheduler().nanoTime());
    }
  }

  /**
   * Stops exchanging messages with a member. If a majority or an elected leader conflicts with this
   * member, this member is the one with the wrong directory, and fails.
   *
   * @param there the problem, worded for the peer
   * @param here the problem, worded for the local directory, with a placeholder for the peers
   */
  private void stranger(String member, boolean leads, String there, String here) {
    boolean isNews =
        strangers.put(
                member,
                there + ": check which directory is the wrong one, and " + ForeignGroups.MOVE_AWAY)
            == null;
    Configuration own = core.configuration();
    if (!own.isMember(member)) {
      return;
    }
    List<String> members = strangers.keySet().stream().filter(own::isMember).toList();
    boolean most = members.size() >= Quorum.majority(own.members().size());
    if ((isNews || leads) && (leads || most)) {
      // A failure that is already scheduled can still be cancelled, so it proves nothing.
      isExposed |= !isEnding;
      String others = String.join(" and ", members);
      endSoon(
          () ->
              format(
                  "the storage directory of '%s' %s, and is unchanged: %s",
                  core.nodeId(), String.format(Locale.ROOT, here, others), ForeignGroups.MOVE_AWAY),
          () -> true);
    }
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
    long pause = TimeUnit.MILLISECONDS.toNanos(parts.options().getElectionTimeoutMs());
    endAfter(parts.scheduler().nanoTime() + pause, why, isSure);
  }

  private void endAfter(long deadline, Supplier<String> why, BooleanSupplier isSure) {
    long now = parts.scheduler().nanoTime();
    if (!stopped && now < deadline) {
      // Only a handshake reply shows whether their group has continued without this member.
      strangers.keySet().stream().filter(this::isDue).toList().forEach(from -> ask(from, now));
      long pause = TimeUnit.MILLISECONDS.toNanos(parts.options().getHeartbeatIntervalMs());
      parts
          .scheduler()
          .schedule(Math.min(pause, deadline - now), () -> endAfter(deadline, why, isSure));
      return;
    }
    isEnding = false;
    if (!stopped && isSure.getAsBoolean()) {
      failureSink.accept(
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
    return isEnding ? null : strangers.getOrDefault(member, foreignGroups.trouble(member));
  }

  /** Returns the text of an alarm for each node whose messages are not accepted, by its id. */
  public Map<String, String> alarms() {
    if (isEnding || core.eligibility().isFenced()) {
      // The fault lies with this node, which reports that separately.
      return Map.of();
    }
    Map<String, String> alarms = foreignGroups.alarms();
    strangers.forEach(
        (id, why) -> {
          if (core.configuration().isMember(id)) {
            alarms.put(id, id + " is ignored: " + why);
          }
        });
    return alarms;
  }
}
