package io.vertxraft.tools.verification.explore;

import io.vertxraft.consensus.Choice;
import io.vertxraft.consensus.CoreSettings;
import io.vertxraft.consensus.DurableFacts;
import io.vertxraft.consensus.Effects;
import io.vertxraft.consensus.ElectionTimeout;
import io.vertxraft.consensus.Mark;
import io.vertxraft.consensus.MembershipRequest;
import io.vertxraft.consensus.Probe;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.consensus.Recovery;
import io.vertxraft.consensus.WakeCause;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.protocol.InstallSnapshot;
import io.vertxraft.protocol.IntroductionReply;
import io.vertxraft.protocol.IntroductionRequest;
import io.vertxraft.protocol.Lineage;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.protocol.PreVoteRequest;
import io.vertxraft.protocol.RaftMessage;
import io.vertxraft.protocol.VoteRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One node of an {@link ExchangeSearch}: the real {@link RaftCore}, its disk, and the parts of the
 * runtime on which safety depends. These are the origin of each message, the filter for messages of
 * other groups, the startup handshake and the stored group identity. Writes, reads and the download
 * of the imported snapshot complete within the event that issues them.
 *
 * <p>The clock is paused except for jumps that outlast every timeout, so an instant is either
 * recent or long ago. The random part of the election timeout is negative: the timer is always due,
 * and fires whenever the search chooses. The clock jumps by itself when a follower has heard its
 * leader, and after each event of a leader that is not part of a round of heartbeats. The clock of
 * a leader that may quiesce advances only with its heartbeat timer.
 */
final class Node implements Probe {
  /** The payload of a client command. */
  static final byte COMMAND = 1;

  /** The payload of the entry that destroys the group. */
  static final byte TERMINAL = 2;

  private static final long START = Fingerprint.INSTANTS << 8;
  private static final long ELECTION_TIMEOUT = 1_000_000;

  /** A follower that misses one round has been silent for an election timeout at the next. */
  private static final long ROUND_INTERVAL = ELECTION_TIMEOUT * 6 / 10;

  private static final long LONG_TIME = 1L << 40;
  private static final long STORAGE_STALL = 1L << 62;
  private static final int BYTES_MAX = 1 << 20;

  /** The first incarnations of a, b and c are 100, 200 and 300. */
  private static final long INCARNATIONS = 100;

  private final Scope scope;
  private final String id;
  private final Set<Mark> marks;
  private final List<Transmission> sent = new ArrayList<>();

  private NodeDisk disk;
  private RaftCore core;

  /** Null unless members may quiesce. */
  private IdleHost host;

  private long now;
  private long newestSeq;
  private long groupOfLeader;
  private boolean heartbeatIsDue;
  private boolean isInRound;

  /** Starts a node from a disk, with the number of entries that its state machine has kept. */
  Node(Scope scope, String id, NodeDisk disk, int applied, Set<Mark> marks) {
    this.scope = scope;
    this.id = id;
    this.marks = marks;
    boot(disk, disk.start() + applied);
  }

  static NodeDisk firstDisk(Scope scope, int position) {
    return scope.start() == Start.IMPORTED
        ? NodeDisk.imported(position)
        : NodeDisk.empty(INCARNATIONS * (position + 1));
  }

  /** Returns whether a disk has replaced its node's first one. */
  static boolean hasLostDisk(NodeDisk disk) {
    return disk.incarnation() % INCARNATIONS != 0;
  }

  private void boot(NodeDisk from, long appliedIndex) {
    long commitIndex = Math.max(from.start(), appliedIndex);
    disk = from;
    now = START;
    newestSeq = 0;
    groupOfLeader = 0;
    Recovery recovery =
        new Recovery(
            disk.hardState(),
            disk.recover(BYTES_MAX),
            commitIndex,
            commitIndex,
            false,
            disk.incarnation(),
            disk.groupId(),
            0,
            new DurableFacts(disk.existingGroup(), 0, false));
    core = new RaftCore(settings(), recovery, this::random, now);
    if (!hasLostDisk(disk) && disk.start() == 0 && !disk.tenancy().isJoiner()) {
      core.bootstrap().allow(firstDirectories());
    }
    if (Scope.isWitness(id)) {
      core.witnesses().runAsWitness();
    }
    offerSnapshot();
    if (scope.hosting() == Hosting.QUIESCENCE) {
      host = new IdleHost();
      core.quiescence().enable(host, 1, () -> true);
    }
    if (Limit.HANDSHAKES.left(scope.budgets()) == 0) {
      // Without a handshake, a node that has just started only refuses more.
      now += LONG_TIME;
    }
  }

  /**
   * The permit of the bootstrap may arrive at any time, so every first disk has it after a start.
   */
  private Map<String, Long> firstDirectories() {
    Map<String, Long> directories = new TreeMap<>();
    for (String member : scope.initial()) {
      directories.put(member, firstDisk(scope, scope.nodes().indexOf(member)).incarnation());
    }
    return directories;
  }

  private void offerSnapshot() {
    if (disk.start() > 0) {
      core.snapshots().available(disk.start(), NodeDisk.IMPORT_TERM);
    }
  }

  private CoreSettings settings() {

    boolean isJoiner = disk.tenancy().isJoiner();
    List<String> initial =
        scope.initial().stream().filter(member -> !isJoiner || !member.equals(id)).toList();
    return new CoreSettings(
        "explored",
        id,
        Configuration.of(new TreeSet<>(initial)),
        initial.stream()
            .map(m -> MembershipEntry.Member.voter(m, 0, m, 1, 1).asWitness(Scope.isWitness(m)))
            .toList(),
        Map.of(),
        new ElectionTimeout(ELECTION_TIMEOUT),
        0,
        0,
        ELECTION_TIMEOUT,
        STORAGE_STALL,
        1,
        BYTES_MAX,
        1,
        BYTES_MAX,
        this);
  }

  /**
   * Returns a term id, a group identity that no other leader draws, or a wait that is already over.
   * No disk is rolled back here, and the {@link LogTree} ignores ids, so each term has one id.
   */
  private long random(long bound) {
    if (bound == Long.MAX_VALUE) {
      return core.term() - 1;
    }
    return bound > LONG_TIME ? disk.incarnation() % 1_000 * 100 + core.term() - 1 : -LONG_TIME;
  }

  @Override
  public void reached(Mark mark) {
    marks.add(mark);
  }

  @Override
  public boolean chooses(Choice choice) {
    boolean chosen = choice == Choice.EARLY_HEARTBEAT && heartbeatIsDue;
    heartbeatIsDue &= !chosen;
    return chosen;
  }

  /**
   * Processes one event and completes its effects.
   *
   * @param arrival the message if the event is {@link NodeEvent#RECEIVE}
   * @return false if the event is not possible in this state
   */
  boolean take(int code, Transmission arrival) {
    sent.clear();

    if (!isPossible(NodeEvent.of(code)) || !begin(code, arrival)) {
      return false;
    }
    finishTurns();
    ForeignRules.requireOneHistory(core);
    if (host == null && NodeEvent.of(code) != NodeEvent.HEARTBEATS) {
      // Heartbeats are an event of their own, so that they can take other routes than entries.
      sent.removeIf(transmission -> transmission.message() instanceof Heartbeat);
    }
    isInRound =
        NodeEvent.of(code) == NodeEvent.HEARTBEATS
            || (arrival != null && arrival.message() instanceof HeartbeatReply);
    if (core.isLeader()
        ? host == null && !isInRound
        : core.leaderId() != null && hasRecentContact()) {
      now += LONG_TIME;
    }
    return true;
  }

  private boolean isPossible(NodeEvent event) {
    boolean isQuiescent = core.quiescence().isQuiescent();
    return switch (event) {
      case RECEIVE, AUDIT, LOSE_DISK -> true;
      case TIME_OUT, ROUND -> !isQuiescent && disk.tenancy().hasReplica();
      case WAKE -> isQuiescent;
      default -> disk.tenancy().hasReplica();
    };
  }

  private boolean begin(int code, Transmission arrival) {
    switch (NodeEvent.of(code)) {
      case TIME_OUT -> {
        // A granted pre-vote can postpone the timer by a fixed time.
        now += core.deadline() > now ? LONG_TIME : 0;
        core.tick(now);
      }
      case TICK -> {
        // The round of heartbeats before it may have deposed the leader.
        if (core.isLeader()) {
          core.tick(now);
        }
      }
      case AGE -> now += LONG_TIME;
      case HEARTBEATS -> heartbeatIsDue = true;
      case PROPOSE -> {
        return propose(COMMAND);
      }
      case DESTROY -> {
        return propose(TERMINAL);
      }
      case HANDSHAKE -> {
        return askPeers();
      }
      case RESTART -> boot(disk, 0);
      case RESTART_APPLIED -> boot(disk, core.commitIndex() - NodeEvent.argument(code));
      case LOSE_DISK ->
          boot(scope.hosting() == Hosting.REPLICAS ? disk.vacated(Tenancy.EMPTY) : disk.lost(), 0);
      case CHANGE -> {
        return change(scope.change(NodeEvent.argument(code)));
      }
      case RECEIVE -> receive(arrival);
      case ROUND -> {
        now += ROUND_INTERVAL;
        core.tick(now);
      }
      case TOGGLE, SUSPECT_RESTART -> changeOpinion(code);
      case PAUSE -> core.quiescence().resumed(ELECTION_TIMEOUT, now);
      case WAKE -> core.quiescence().wake(WakeCause.LEADER_MISMATCH, now);
      case READ -> {
        if (!host.beginRead()) {
          return false;
        }
        core.leadership().read(1, false, now);
      }
      case AUDIT -> audit();
    }
    return true;
  }

  private boolean propose(byte payload) {
    byte[] command = EntryCodec.allocate(1);
    command[EntryCodec.HEADER_BYTES] = payload;
    return !core.leadership().holdsProposals() && core.propose(List.of(command)) > 0;
  }

  private void changeOpinion(int code) {
    String other = scope.nodes().get(NodeEvent.argument(code));
    if (NodeEvent.of(code) == NodeEvent.TOGGLE) {
      host.toggle(other);
    } else {
      host.restarted(other);
    }
    core.quiescence().livenessChanged(now);
    core.quiescence().refreshContacts(now);
  }

  /**
   * Sends the other hosts the facts that could delete or create their replicas, then audits its
   * own.
   */
  private void audit() {
    if (disk.entries().stream().limit(core.commitIndex()).anyMatch(Node::isTerminal)) {
      obey(new HostCall.Destroyed(), origin());
    }
    HostCall.Proof proof = HostDecisions.proof(core);
    for (String peer : scope.nodes()) {
      HostCall call = peer.equals(id) ? null : callFor(peer, proof);
      if (call != null) {
        sent.add(new Transmission(id, peer, origin(), null, call));
      }
    }
    obey(proof, origin());
  }

  private static boolean isTerminal(LogEntry entry) {
    return entry.type() == EntryType.COMMAND && entry.payload().get(0) == TERMINAL;
  }

  private HostCall callFor(String peer, HostCall.Proof proof) {
    if (disk.tenancy().removal() == Tenancy.DESTROYED) {
      return new HostCall.Destroyed();
    }
    if (HostDecisions.requests(core, peer)) {
      return new HostCall.Join(proof.index());
    }
    return proof.members().isEmpty() || proof.members().contains(peer) ? null : proof;
  }

  private void obey(HostCall call, Origin sender) {
    Tenancy tenancy = disk.tenancy();
    if (!tenancy.hasReplica()) {
      if (call instanceof HostCall.Join join && HostDecisions.admits(join, tenancy)) {
        boot(disk.joined(sender.groupId(), join.admission()), 0);
      }
    } else if (call instanceof HostCall.Destroyed) {
      boot(disk.vacated(tenancy.buried(Tenancy.DESTROYED)), 0);
    } else if (call instanceof HostCall.Proof proof
        && HostDecisions.provesRemoval(proof, core, tenancy)) {
      boot(disk.vacated(tenancy.buried(proof.index())), 0);
    }
  }

  private boolean askPeers() {
    boolean isEmpty = disk.entries().isEmpty();
    for (String peer : core.configuration().members()) {
      if (!peer.equals(id) && (isEmpty || !core.handshake().hasAnswered(peer))) {
        send(peer, core.handshake().request(1, peer, core.isFounded()));
      }
    }
    return !sent.isEmpty();
  }

  private boolean change(Change change) {
    long last = core.log().lastIndex();
    if (change.isCancel()) {
      core.leadership().cancelChange(now);
    } else {
      MembershipRequest request = change.request(last + 1);
      core.leadership().changeMembers(request, false, now);
    }
    return core.log().lastIndex() > last;
  }

  private void receive(Transmission arrival) {
    if (arrival.call() != null) {
      obey(arrival.call(), arrival.origin());
    } else if (disk.tenancy().hasReplica()) {
      receiveMessage(arrival);
    }
  }

  private void receiveMessage(Transmission arrival) {
    String from = arrival.from();
    Message message =
        host == null
            ? Transmission.stamped(arrival.message(), now)
            : host.incoming(from, arrival.message());

    Origin sender = arrival.origin();
    if (origin().isForeignTo(sender) || core.isForeign(from, sender)) {
      ForeignRules.requireRival(core, disk, from, sender);
      return;
    }
    if (message instanceof RaftMessage raftMessage) {
      deliver(arrival, raftMessage);
      return;
    }
    boolean founded = message instanceof IntroductionRequest request && request.founded();
    core.bootstrap().heard(from, sender, founded, now);
    if (!core.answers(from)) {
      return;
    }
    if (message instanceof IntroductionReply reply) {
      core.handshake().answered(from, sender, reply, now);
    } else {
      core.handshake().requested(from, sender, (IntroductionRequest) message, now);
      send(from, core.introduce(1, from, sender.incarnation()));
    }
  }

  private void deliver(Transmission arrival, RaftMessage message) {
    if (message instanceof Heartbeat
        || message instanceof AppendEntries
        || message instanceof InstallSnapshot) {
      groupOfLeader = arrival.origin().groupId();
    } else if (message instanceof PreVoteRequest || message instanceof VoteRequest) {
      // An earlier request would be refused, which has the effect of a lost one.
      now += hasRecentContact() ? LONG_TIME : 0;
    }
    core.receive(arrival.from(), arrival.origin(), message, now);
  }

  private void finishTurns() {
    boolean again = true;
    while (again) {
      Effects effects = core.endTurn(now);
      effects.sends().forEach(out -> send(out.to(), out.message()));
      if (effects.commitIndex() > 0) {
        core.applied(effects.commitIndex());
      }
      effects.reads().forEach(read -> host.endRead(read.isGranted(), scope));
      if (effects.discoveredGroup() != 0) {
        disk = disk.withExistingGroup(effects.discoveredGroup());
      }
      rememberGroup();
      again = persist(effects.persist()) || !effects.loads().isEmpty();
      for (Effects.Load load : effects.loads()) {
        core.loaded(load, disk.read(load.fromIndex(), load.toIndex()), now);
      }
      if (effects.install() != null) {
        InstallSnapshot offer = effects.install().offer();
        Lineage lineage = offer.history().lineage().upTo(offer.lastIndex());
        again |=
            core.snapshots()
                .installed(
                    offer.lastIndex(), lineage, offer.lastTerm(), MembershipEntry.UNKNOWN, now);
      }
    }
  }

  private boolean persist(Effects.Persist write) {
    if (write == null) {
      return false;
    }
    write.messages().forEach(out -> send(out.to(), out.message()));
    if (write.nothingToWrite()) {
      return false;
    }
    disk = disk.with(write);
    offerSnapshot();
    newestSeq = write.seq();
    core.persisted(write.seq(), now);
    return true;
  }

  /** Stores the group identity once a configuration is committed, as the runtime does. */
  private void rememberGroup() {
    MembershipEntry committed = core.log().memberships().at(core.commitIndex());
    if (disk.groupId() == 0 && committed.isKnown()) {
      disk = disk.withGroup(groupOfLeader == 0 ? committed.groupId() : groupOfLeader);
    }
  }

  private Origin origin() {
    return new Origin(disk.groupId(), disk.incarnation());
  }

  private void send(String to, Message message) {

    Message stamped = host == null ? Transmission.stamped(message, 0) : host.outgoing(message);
    sent.add(new Transmission(id, to, origin(), stamped, null));
  }

  /** Returns whether the node refuses votes because it may have heard a leader recently. */
  private boolean hasRecentContact() {
    return !core.isLeader() && core.eligibility().promiseRemaining(now) > 0;
  }

  /** Returns the fingerprint of everything that the future of the node depends on. */
  Digest fingerprint(NodeFingerprints fingerprints, int log) {
    List<Object> everything =
        List.of(
            core,
            log,
            disk.incarnation(),
            disk.hardState(),
            disk.start(),
            disk.groupId(),
            disk.existingGroup(),
            disk.tenancy(),
            disk.groupId() == 0 ? groupOfLeader : 0,
            hasRecentContact());
    return fingerprints.of(core, isInRound).of(everything, new int[0], now, newestSeq);
  }

  RaftCore core() {
    return core;
  }

  boolean seesAllUp() {
    return host == null || host.seesAllUp();
  }

  NodeDisk disk() {
    return disk;
  }

  /** Returns the messages that the last event sent. */
  List<Transmission> sent() {
    return sent;
  }
}
