package io.vertxraft.runtime.health;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.Member;
import io.vertxraft.NodeState;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStatus;
import io.vertxraft.StateMachine;
import io.vertxraft.consensus.NodeLiveness;
import io.vertxraft.consensus.PeerTroubles;
import io.vertxraft.consensus.Progress;
import io.vertxraft.consensus.Quorum;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.consensus.StrictRestart;
import io.vertxraft.impl.json.JsonLists;
import io.vertxraft.impl.state.ObservedState;
import io.vertxraft.impl.text.Words;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.Origin;
import io.vertxraft.runtime.command.BacklogReport;
import io.vertxraft.runtime.context.BootstrapRequest;
import io.vertxraft.runtime.context.CurrentMembers;
import io.vertxraft.runtime.context.MemberAddresses;
import io.vertxraft.runtime.context.MemberEvents;
import io.vertxraft.runtime.context.StateMachineCalls;
import io.vertxraft.runtime.identity.StartupHandshake;
import io.vertxraft.spi.RaftScheduler;
import io.vertxraft.spi.Transport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Checks periodically for lasting problems and raises {@link Alarms}, for example when there is no
 * leader, a member is unreachable, or a state machine call hangs. The thresholds are long enough
 * that an ordinary restart raises none. Confined to the node's context.
 */
final class MemberMonitor {
  private static final int LOOKS_WHILE_EMPTY = 4;
  private static final int LEADERLESS_TIMEOUTS = 10;

  /** Longer, because the members of a group may be started one at a time. */
  private static final int LEADERLESS_TIMEOUTS_AT_START = 30;

  /** Without a request nothing will elect a leader, so only an existing one is waited for. */
  private static final int LEADERLESS_TIMEOUTS_WITHOUT_GROUP = 1;

  private static final int UNREACHABLE_TIMEOUTS = 20;

  /** A member that takes part in elections sends messages more often than this. */
  private static final int HEARD_TIMEOUTS = 4;

  /** A vote needs a write on the candidate, and then one on the voter. */
  private static final int SLOW_WRITES_PER_TIMEOUT = 4;

  private final RaftOptions options;
  private final RaftScheduler scheduler;
  private final RaftCore core;
  private final Alarms alarms;
  private final PeerContacts contacts;
  private final StateMachineCalls stateMachine;
  private final ObservedState observed;

  /** Null without a host. A host reports dead nodes and certificates once for all groups. */
  private final NodeLiveness nodes;

  /** When a leader was last known; initially the member's start time. */
  private long ledAt;

  private boolean led;
  private long lookedAt;
  private int looksWhileForgotten;
  private boolean hasEnded;
  private final RecentReason<ObservedState.Failure> handlerFailure = new RecentReason<>();
  private final RecentReason<String> droppedComponents = new RecentReason<>();
  private Supplier<Map<String, String>> strangers = Map::of;
  private Set<String> reportedStrangers = Set.of();
  private Supplier<String> splitBrain = () -> null;
  private Supplier<String> certificates = () -> null;
  private Supplier<String> trust = () -> null;
  private Supplier<String> plainText = () -> null;
  private Supplier<String> duplicates = () -> null;
  private Supplier<String> diskShortage = () -> null;
  private Supplier<String> largeState = () -> null;
  private Supplier<String> clockSkew = () -> null;
  private Supplier<String> lateTasks = () -> null;
  private Supplier<BacklogReport> backlog = () -> null;
  private LongSupplier writeNanos = () -> 0;
  private Predicate<String> doubles = member -> false;
  private Supplier<String> ignoredLeader = () -> null;
  private BootstrapRequest bootstrap;

  MemberMonitor(
      RaftOptions options,
      RaftScheduler scheduler,
      RaftCore core,
      MemberEvents events,
      StateMachine stateMachine,
      ObservedState observed,
      NodeLiveness nodes) {
    this.nodes = nodes;
    this.options = options;
    this.scheduler = scheduler;
    this.core = core;
    this.alarms = new Alarms(options, events, nodes != null);
    this.contacts = new PeerContacts(options.getNodeId());
    this.stateMachine = new StateMachineCalls(stateMachine, scheduler::nanoTime);
    this.observed = observed;
    this.ledAt = scheduler.nanoTime();
    this.lookedAt = ledAt;
  }

  /** Returns the application's state machine, wrapped so that its calls are monitored. */
  StateMachineCalls stateMachine() {
    return stateMachine;
  }

  /**
   * Sets the sources of information about peers.
   *
   * @param endpoint reports connection and certificate problems
   * @param handshake reports peers whose messages arrive but are dropped
   * @param addresses explains why a recorded address is not used, or a leader is ignored
   * @param request explains why an empty node waits
   */
  void start(
      Transport.Endpoint endpoint,
      StartupHandshake handshake,
      MemberAddresses addresses,
      BootstrapRequest request) {
    bootstrap = request;
    strangers = handshake::alarms;
    splitBrain = handshake::splitBrain;
    certificates = endpoint::certificateTrouble;
    trust = endpoint::trustTrouble;
    plainText = endpoint::plainTextWarning;
    doubles = endpoint::runsTwice;
    ignoredLeader = addresses::ignoredLeader;
    duplicates = endpoint::duplicateTrouble;
    contacts.ignoredCallers(endpoint::ignoredCaller);
    contacts.troubles(
        member -> {
          String stranger = handshake.trouble(member);
          return stranger == null ? addresses.explain(member, endpoint.trouble(member)) : stranger;
        });
  }

  void watchBacklog(Supplier<BacklogReport> source) {
    backlog = source;
  }

  void watchWrites(LongSupplier nanos) {
    writeNanos = nanos;
  }

  void watchSpace(Supplier<String> disk, Supplier<String> state) {
    diskShortage = disk;
    largeState = state;
  }

  String alarmText(String code) {
    return alarms.textOf(code);
  }

  void watchTasks(Supplier<String> lateness) {
    lateTasks = lateness;
  }

  void watchClock(Supplier<String> skew) {
    clockSkew = skew;
  }

  /**
   * Returns a view of the problems that prevent nodes from becoming members.
   *
   * @param foreign returns any further reason why a node cannot join, or null
   */
  PeerTroubles troubles(UnaryOperator<String> foreign, UnaryOperator<String> failures) {
    return new PeerTroubles() {
      @Override
      public String silence(String nodeId) {
        return contacts.trouble(nodeId);
      }

      @Override
      public String obstacle(String nodeId) {
        // Two processes' connections may displace each other so fast that one is never heard.
        return doubles.test(nodeId) || contacts.isDoubled(nodeId, scheduler.nanoTime())
            ? format(
                "two processes with different storage directories run as %s: stop the unwanted one",
                nodeId)
            : foreign.apply(nodeId);
      }

      @Override
      public String failure(String nodeId) {
        return failures.apply(nodeId);
      }
    };
  }

  private List<Member> members() {
    return CurrentMembers.of(options, core);
  }

  /** Returns the ids of non-members that have recently sent messages. */
  List<String> candidates() {
    return contacts.candidates(members(), scheduler.nanoTime());
  }

  /** Returns the milliseconds since the last message from a member, or -1 if there was none. */
  long heardAgeMs(String member) {
    return contacts.heardAgeMs(member, scheduler.nanoTime());
  }

  /**
   * Returns the milliseconds since this member was last in contact with a quorum, counting itself,
   * or -1 if it never was.
   */
  long majorityHeardAgeMs() {
    long now = scheduler.nanoTime();
    if (core.configuration().voters().isEmpty()) {
      return 0;
    }
    // Negated, because the quorum's value is the largest that a majority has reached.
    long ageMs =
        -Quorum.reachedValue(
            core.configuration(),
            id -> {
              long heardMs = id.equals(core.nodeId()) ? 0 : contacts.heardAgeMs(id, now);
              return heardMs < 0 ? -Long.MAX_VALUE : -heardMs;
            });
    return ageMs == Long.MAX_VALUE ? -1 : ageMs;
  }

  /** Returns why a member is unreachable, or null. */
  String trouble(String member) {
    return contacts.trouble(member);
  }

  void heard(String from, Origin origin) {
    contacts.heard(from, origin, scheduler.nanoTime());
  }

  void peerStopped(String peer, boolean stopped) {
    // A graceful shutdown takes at most three election timeouts.
    contacts.stopped(peer, stopped, scheduler.nanoTime() + 4 * electionTimeoutNanos());
  }

  boolean isResponsive(String peer) {
    return trouble(peer) == null
        && !contacts.isStopped(peer)
        && contacts.hasHeard(peer, electionTimeoutNanos(), scheduler.nanoTime());
  }

  /** Checks once more before the timers stop, or accounts for the time without messages. */
  void quiescent(boolean isQuiescent) {
    long now = scheduler.nanoTime();
    ledAt = now;
    if (isQuiescent) {
      runChecks(now);
    } else {
      countPings(now);
    }
  }

  private void countPings(long now) {
    for (String member : core.configuration().members()) {
      contacts.pinged(member, nodes.silence(member, now), now);
    }
  }

  void describe(RaftStatus target, long now) {
    if (core.quiescence().isQuiescent()) {
      countPings(now);
      if (!hasEnded) {
        // Queries and snapshots run without waking the member, and so without the periodic checks.
        lookAtStateMachine(now);
      }
    } else if (nodes != null && core.leaderId() == null && !hasEnded) {
      // A host delays the timers of a leaderless replica.
      look();
    }
    BacklogReport waiting = hasEnded ? null : lookAtBacklog(now);
    target.setContacts(contacts.describe(members(), now)).setAlarms(alarms.describe(now));
    List<ObservedState.Container> containers = observed.containers();
    if (!containers.isEmpty()) {
      target.setContainers(JsonLists.array(containers, ObservedState.Container::toJson));
    }
    boolean waits =
        awaitsBootstrap() && !hasEnded && CurrentMembers.state(options, core) == NodeState.RUNNING;
    target.setNotice(observed.notice()).setBootstrapAdvice(waits ? bootstrap.advice() : null);
    if (waiting != null) {
      target.setBacklog(waiting.work()).setStalled(waiting.isStalled());
    }
  }

  /** Drops all alarms, because the member has stopped. */
  void end() {
    hasEnded = true;
    alarms.forget();
  }

  /** Runs the checks; called at least once every two election timeouts. */
  void look() {
    long now = scheduler.nanoTime();
    if (now - lookedAt < electionTimeoutNanos() / 2) {
      // On a leader this is called with every heartbeat.
      return;
    }
    runChecks(now);
  }

  private void runChecks(long now) {
    lookedAt = now;
    lookForLeader(now);
    List<Member> members = members();
    lookForPeers(members, now);
    lookForStrangers(now);
    if (nodes == null) {
      lookAtCertificates(now);
      report(RaftAlarm.DUPLICATE_NODE, duplicates.get(), "no peer ignores this process", now);
    }
    lookAtDirectory(now);
    report(RaftAlarm.DISK_FULL, diskShortage.get(), "disk space is sufficient again", now);
    report(RaftAlarm.STATE_LIMIT, largeState.get(), "the state is well below its limit", now);
    lookAtBindings(now);
    lookAtBacklog(now);
    lookAtStateMachine(now);
  }

  // --- leader -----------------------------------------------------------------------------------

  private void lookForLeader(long now) {
    String leader = core.witnesses().servingLeader();
    NodeState state = CurrentMembers.state(options, core);
    String ignored = ignoredLeader.get();
    boolean isAlone = core.isLeader() && core.configuration().voters().size() == 1;
    report(
        RaftAlarm.OTHER_GROUP,
        isAlone && ignored != null
            ? format(
                "%s leads as the only voter, but its directory may be older than its group: %s with an"
                    + " empty directory",
                core.nodeId(), ignored)
            : null,
        "no unknown node claims to be a member",
        now);
    boolean expectsLeader =
        state == NodeState.RUNNING || (state == NodeState.WAITING && ignored != null);
    if (!expectsLeader || core.eligibility().isFenced()) {
      // A joining or removed member expects no leader, and a fenced one has its own alarm.
      ledAt = now;
    } else if (leader != null) {
      ledAt = now;
      led = true;
      alarms.clear(RaftAlarm.NO_LEADER, null, () -> leader + " leads", now);
    } else if (now - ledAt >= leaderlessTimeouts() * electionTimeoutNanos()
        || alarms.isRaised(RaftAlarm.NO_LEADER)) {
      alarms.raise(
          RaftAlarm.NO_LEADER,
          null,
          ledAt,
          core.leaderId() == null
              ? "no leader is known, so writes are unavailable on this node: "
                  + (ignored != null && (state == NodeState.WAITING || core.handshake().isNew())
                      ? ignored
                      : whyNobodyLeads(now) + (ignored == null ? "" : ". " + ignored))
              : format(
                  "the witness %s leads, so writes are unavailable until a data member has caught up:"
                      + " start the data members. If all volumes were rolled back, start %1$s with an"
                      + " empty directory",
                  core.leaderId()),
          now);
    }
  }

  private int leaderlessTimeouts() {
    if (awaitsBootstrap() && !bootstrap.isPending()) {
      return LEADERLESS_TIMEOUTS_WITHOUT_GROUP;
    }
    return led ? LEADERLESS_TIMEOUTS : LEADERLESS_TIMEOUTS_AT_START;
  }

  private boolean awaitsBootstrap() {
    return bootstrap != null && nodes == null && core.bootstrap().awaitsPermit();
  }

  private String whyNobodyLeads(long now) {
    if (core.handshake().isNew() && core.bootstrap().knowsOfGroup()) {
      return format(
          "the storage of %s is empty, and it has learned that its group exists, so it waits for that"
              + " group's leader: start the members that have data, and add %1$s if it was removed. If they are"
              + " no quorum, recover from one of them with `raftctl storage force-members`. To discard all data and create a"
              + " new group instead, stop all initial members and move their directories away",
          core.nodeId());
    }
    if (awaitsBootstrap()) {
      return bootstrap.advice();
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
    return whyElectionsFail(now);
  }

  private String whyElectionsFail(long now) {
    List<Member> heard = new ArrayList<>();
    List<String> silent = new ArrayList<>();
    boolean isDiskSlow = writeNanos.getAsLong() >= electionTimeoutNanos() / SLOW_WRITES_PER_TIMEOUT;
    for (Member member : members()) {
      String id = member.getNodeId();
      // Elections on slow disks pause for long, so only the transport can show that a peer is gone.
      if (id.equals(core.nodeId())
          || (isDiskSlow && contacts.trouble(id) == null)
          || contacts.hasHeard(id, HEARD_TIMEOUTS * electionTimeoutNanos(), now)) {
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

  // --- peers ------------------------------------------------------------------------------------

  private void lookForPeers(List<Member> members, long now) {
    for (String id : alarms.peers(RaftAlarm.PEER_UNREACHABLE)) {
      if (!contains(members, id)) {
        alarms.clear(RaftAlarm.PEER_UNREACHABLE, id, () -> id + " is no longer a member", now);
      }
    }
    for (Member member : members) {
      String id = member.getNodeId();
      if (!id.equals(core.nodeId())) {
        long troubleAge = contacts.troubleAge(id, now);
        if (!core.isLeader()) {
          boolean well = contacts.trouble(id) == null;
          peer(member, troubleAge, well, "no connection problem remains with", now);
        }
      }
    }
    for (Progress follower : core.followers()) {
      long silence = now - follower.lastSeen();
      boolean answers = follower.contacted() && silence < electionTimeoutNanos();
      for (Member member : members) {
        if (member.getNodeId().equals(follower.nodeId())) {
          peer(member, silence, answers, "contact is restored with", now);
        }
      }
    }
  }

  /**
   * Raises or clears the alarm for an unreachable member.
   *
   * @param unreachableFor nanoseconds for which the member has been unreachable
   * @param isWell whether the member is believed to be reachable
   * @param well the text for clearing the alarm, to which the member's id is appended
   */
  private void peer(Member member, long unreachableFor, boolean isWell, String well, long now) {
    String id = member.getNodeId();
    if (isWell) {
      alarms.clear(RaftAlarm.PEER_UNREACHABLE, id, () -> well + " " + id, now);
    } else if (unreachableFor >= UNREACHABLE_TIMEOUTS * electionTimeoutNanos()
        && (nodes == null || nodes.state(id) != NodeLiveness.State.DOWN)) {
      String trouble = contacts.trouble(id);
      alarms.raise(
          RaftAlarm.PEER_UNREACHABLE,
          id,
          now - unreachableFor,
          format(
              "%s cannot be reached at %s:%d: %s",
              id,
              member.getHost(),
              member.getPort(),
              trouble == null ? "it does not respond; check that it is running" : trouble),
          now);
    }
  }

  private void lookForStrangers(long now) {
    Map<String, String> texts = strangers.get();
    for (String id : reportedStrangers) {
      if (!texts.containsKey(id)) {
        alarms.clear(
            RaftAlarm.OTHER_GROUP,
            id,
            () -> "no more messages from another group arrive under the id " + id,
            now);
      }
    }
    texts.forEach((id, text) -> alarms.raise(RaftAlarm.OTHER_GROUP, id, now, text, now));
    reportedStrangers = texts.keySet();
    report(RaftAlarm.SPLIT_BRAIN, splitBrain.get(), "the other group is no longer heard", now);
  }

  /** Raises the alarm of a member of a second group, which lasts as long as its directory. */
  void fenced(String advice) {
    long now = scheduler.nanoTime();
    alarms.raise(RaftAlarm.SECOND_GROUP, null, now, advice, now);
  }

  /** Raises the alarm of a failed snapshot, or clears it if the text is null. */
  void snapshotFailing(String text) {
    report(RaftAlarm.SNAPSHOT_FAILING, text, "a snapshot has been saved", scheduler.nanoTime());
  }

  /**
   * Raises the alarm of a state that differs from the others', or clears it if the text is null.
   */
  void diverged(String text) {
    long now = scheduler.nanoTime();
    if (text == null) {
      alarms.clear(
          RaftAlarm.STATE_DIVERGED,
          null,
          () -> "the state of " + core.nodeId() + " is valid again",
          now);
    } else {
      alarms.raise(RaftAlarm.STATE_DIVERGED, null, now, text, now);
    }
  }

  /**
   * Raises the alarm of a witness that retains much of the log, or clears it if the text is null.
   */
  void witnessLog(String text) {
    report(RaftAlarm.WITNESS_LOG, text, "the data members have caught up", scheduler.nanoTime());
  }

  private void lookAtCertificates(long now) {
    report(
        RaftAlarm.CERTIFICATE_EXPIRES,
        certificates.get(),
        "no certificate is about to expire",
        now);
    report(RaftAlarm.CERTIFICATE_TRUST, trust.get(), "the trust settings are usable again", now);
    report(RaftAlarm.TLS_OPTIONAL, plainText.get(), "TLS is no longer optional", now);
  }

  private void report(String code, String trouble, String recovery, long now) {
    if (trouble == null) {
      alarms.clear(code, null, () -> recovery, now);
    } else {
      alarms.raise(code, null, now, trouble, now);
    }
  }

  // --- this member's disk ------------------------------------------------------------------------

  private void lookAtDirectory(long now) {
    boolean hasForgotten =
        core.handshake().hasForgotten() && CurrentMembers.state(options, core) != NodeState.WAITING;
    // On its first start, a member may learn of its group just before it receives an entry.
    looksWhileForgotten = hasForgotten ? Math.min(looksWhileForgotten + 1, LOOKS_WHILE_EMPTY) : 0;
    boolean isSure =
        hasForgotten && (looksWhileForgotten == LOOKS_WHILE_EMPTY || !core.handshake().isNew());
    if (isSure) {
      alarms.raise(
          RaftAlarm.DISK_FORGOT,
          null,
          now,
          format(
              "the storage directory of %s is empty or outdated, but its group has data: it"
                  + " does not vote until the leader has caught it up; %s",
              core.nodeId(),
              Objects.requireNonNullElse(
                  ignoredLeader.get(),
                  "no action is needed while a quorum of the other members is running")),
          now);
    } else if (!hasForgotten) {
      alarms.clear(RaftAlarm.DISK_FORGOT, null, () -> core.nodeId() + " has caught up", now);
    }
  }

  private void lookAtBindings(long now) {
    boolean isUnbound =
        core.handshake().incarnation() != 0
            && !core.bootstrap().awaitsFirstEntry()
            // A node that has joined later is only replaying the entries of such a time.
            && !core.bootstrap().knowsOfGroup()
            && !core.log().memberships().inForce().isBound();
    if (isUnbound) {
      alarms.raise(
          RaftAlarm.MEMBERS_UNBOUND,
          null,
          now,
          "the group has not recorded the storage directories of its voters, so the loss of one disk"
              + " can lose acknowledged writes: run all members at the same time, on this release,"
              + " and replace no disk until this alarm has ended",
          now);
    } else {
      alarms.clear(
          RaftAlarm.MEMBERS_UNBOUND, null, () -> "all voters are bound to their directories", now);
    }
  }

  // --- the state machine -------------------------------------------------------------------------

  private BacklogReport lookAtBacklog(long now) {
    BacklogReport waiting = backlog.get();
    report(RaftAlarm.BACKLOG, waiting == null ? null : waiting.alarm(), "the backlog is gone", now);
    return waiting;
  }

  private void lookAtStateMachine(long now) {
    StateMachineCalls.Call call = stateMachine.slowest(now);
    if (call == null) {
      alarms.clear(
          RaftAlarm.STATE_MACHINE_SLOW,
          null,
          () -> "the state machine is making progress again",
          now);
    } else {
      alarms.raise(RaftAlarm.STATE_MACHINE_SLOW, null, call.since(), call.words(), now);
    }
    report(RaftAlarm.DATA_NOT_SAVED, observed.loss(), "no data is being lost", now);
    ObservedState.Failure failure = handlerFailure.recent(observed.handlerFailure(), now);
    report(
        RaftAlarm.HANDLER_FAILED,
        failure == null ? null : failure.text(),
        "no handler has failed for ten minutes",
        now);
    report(
        RaftAlarm.COMPONENT_DROPPED,
        droppedComponents.recent(observed.droppedComponents(), now),
        "no value has been dropped for ten minutes",
        now);
    report(RaftAlarm.INDEX_DUPLICATES, observed.duplicates(), "no index has duplicates", now);
    report(RaftAlarm.EXPIRY_UNCONFIRMED, observed.unconfirmedExpiry(), "no expiry waits", now);
    report(RaftAlarm.TASKS_LATE, lateTasks.get(), "no task of this member is late", now);
    report(RaftAlarm.CLOCK_SKEW, clockSkew.get(), "no wrong clock affects the leader", now);
  }

  private long electionTimeoutNanos() {
    return TimeUnit.MILLISECONDS.toNanos(options.getElectionTimeoutMs());
  }
}
