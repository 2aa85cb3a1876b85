package io.vertxraft.testkit.impl.run;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.MembershipChange;
import io.vertxraft.NodeState;
import io.vertxraft.RaftOptions;
import io.vertxraft.consensus.Probe;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.ForwardRequest;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.IntroductionReply;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.StorageException;
import io.vertxraft.testkit.impl.oracle.CommitLedger;
import io.vertxraft.testkit.impl.sim.SimCommand;
import io.vertxraft.testkit.impl.sim.SimLoop;
import io.vertxraft.testkit.impl.sim.SimNetwork;
import io.vertxraft.testkit.impl.sim.WorldMark;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Sends the group traffic from outside, and checks I17: it stops no healthy member and commits
 * nothing. The senders are a real second group with the same cluster, group and node ids, and a
 * non-member that forwards requests.
 */
final class ForeignTraffic {
  private static final String NON_MEMBER = "outsider";
  private static final int NON_MEMBER_CLIENT = 1_000;
  private static final long NANOS_PER_MS = 1_000_000;

  /** The second group has a loop of its own, which is advanced in steps of this length. */
  private static final long STEP_MS = 10;

  private static final int OTHER_MEMBERS = 3;
  private static final int OTHER_LOAD = 10;

  private final SimCluster cluster;
  private final SimLoop loop;
  private final MembershipHistory history;
  private final RaftOptions options;

  /** Members that were healthy when foreign traffic reached them, and their life at that time. */
  private final Map<SimNode, Integer> exposed = new HashMap<>();

  private final Set<Long> forwardedCommands = new HashSet<>();
  private final Set<Long> forwardedChanges = new HashSet<>();
  private long checkedUpTo;
  private SimCluster other;
  private List<String> misdirected = List.of();
  private long stepsLeft;

  ForeignTraffic(SimCluster cluster, MembershipHistory history, RaftOptions options) {
    this.cluster = cluster;
    this.loop = cluster.world().loop();
    this.history = history;
    this.options = options;
    cluster.onEachSend(this::sentHere);
    cluster.afterEachStep(node -> checkCommitted());
  }

  /**
   * Starts a second group whose traffic for some of its members also reaches our nodes of the same
   * ids.
   *
   * @param mayShareAddress whether its configuration may list our address for one of them. A group
   *     that has the addresses of most of our voters is, by design, the same deployment.
   */
  void misdirect(List<String> nodeIds, long seed, boolean mayShareAddress) {
    if (other != null) {
      return;
    }
    SimRandom random = new SimRandom(seed, "second group");
    int size = Math.max(OTHER_MEMBERS, cluster.nodes().size());
    String sameAddress = mayShareAddress ? nodeIds.get(0) : "";
    other =
        new SimCluster(
            seed,
            Collections.nCopies(size, Member.DEFAULT_PRIORITY),
            size,
            options,
            id -> id.equals(sameAddress) && random.chance(0.5) ? "sim" : "other");
    other.bootAll();
    other.runUntil(other::hasConverged, 20 * options.getElectionTimeoutMs());
    other.clients().start(OTHER_LOAD);
    other.onEachSend(this::sentThere);
    misdirected = nodeIds;
    stepsLeft = random.between(2, 10) * options.getElectionTimeoutMs() / STEP_MS;
    step();
  }

  /** Ends the second group. */
  void stop() {
    stepsLeft = 0;
  }

  private void step() {
    if (stepsLeft-- <= 0) {
      other = null;
      return;
    }
    other.run(STEP_MS);
    loop.after(STEP_MS * NANOS_PER_MS, this::step);
  }

  /**
   * A node that does not know its group's identity yet joins whichever group calls it, as it must
   * when it is added. Foreign traffic therefore reaches only nodes that know theirs.
   */
  private void sentThere(String from, String to, Message message) {
    if (!misdirected.contains(to)) {
      return;
    }
    SimNode node = cluster.node(to);
    GroupIdentity sender = other.node(from).identity();
    Origin origin = other.network().originOf(sender);
    if (node.isStranger() || !origin.isForeignTo(cluster.network().originOf(node.identity()))) {
      return;
    }
    if (node.isRunning()
        && (node.isLeader() || node.hasHeardLeader(options.getElectionTimeoutMs()))) {
      exposed.put(node, node.life());
      if (message instanceof Heartbeat) {
        loop.reached(WorldMark.FOREIGN_LEADER_HEARD);
      }
    }
    cluster.network().inject(sender, origin, to, message);
  }

  /** Answers return on the connection of the request, so they also reach the second group. */
  private void sentHere(String from, String to, Message message) {
    if (message instanceof ForwardRequest request
        && request.type() == EntryType.COMMAND
        && cluster.node(from).state() == NodeState.REMOVED) {
      loop.fail("I17", from + " knows that it was removed, and forwards a command", null);
    }
    if (other != null && message instanceof IntroductionReply && misdirected.contains(from)) {
      GroupIdentity sender = cluster.node(from).identity();
      Origin origin = cluster.network().originOf(sender);
      if (origin.groupId() != 0 && other.nodes().stream().anyMatch(n -> n.nodeId().equals(to))) {
        other.network().inject(sender, origin, to, message);
      }
    }
  }

  /** Returns a probe that fails the run if foreign traffic stops the node's next life. */
  Probe probeOf(SimNode node) {
    return new Probe() {
      @Override
      public boolean failed(Throwable cause) {
        if (cause instanceof StorageException failure
            && failure.kind() == StorageException.Kind.WRONG_OWNER
            && exposed.getOrDefault(node, 0) == node.life()) {
          loop.fail(
              "I17",
              format(
                  "traffic of another group stopped the healthy member %s: %s",
                  node.nodeId(), cause.getMessage()),
              cause);
        }
        return false;
      }
    };
  }

  /** Forwards a command and a membership change to a node in the name of a non-member. */
  void forward(SimNode node, long seed) {
    if (!node.isRunning() || !node.isLeader()) {
      return;
    }
    SimRandom random = new SimRandom(seed, "non-member");
    GroupIdentity sender =
        new GroupIdentity(options.getClusterId(), options.getGroupId(), NON_MEMBER);
    // A removed member knows the group's identity.
    Origin origin = new Origin(random.chance(0.5) ? history.newest().groupId() : 0, seed + 1);
    SimCommand command =
        new SimCommand(SimCommand.Operation.GET, NON_MEMBER_CLIENT, seed, 0, 0, 0, 0);
    MembershipChange change =
        new MembershipChange()
            .addLearner(new Member(NON_MEMBER, "other", 1))
            .setSilenceLimitMs(options.getElectionTimeoutMs())
            .setRequestId(seed + 1);
    byte[] question =
        new JsonObject().put("ask", "change").put("change", change.toJson()).toBuffer().getBytes();
    forwardedCommands.add(command.payloadHash());
    forwardedChanges.add(change.getRequestId());
    SimNetwork network = cluster.network();
    network.inject(
        sender,
        origin,
        node.nodeId(),
        new ForwardRequest(2 * seed + 1, node.term(), command.encode().getBytes()));
    network.inject(
        sender,
        origin,
        node.nodeId(),
        new ForwardRequest(2 * seed + 2, node.term(), EntryType.CONFIGURATION, question));
    loop.reached(WorldMark.NON_MEMBER_FORWARDED);
  }

  private void checkCommitted() {
    CommitLedger ledger = cluster.ledger();
    while (!forwardedCommands.isEmpty() && checkedUpTo < ledger.lastIndex()) {
      checkedUpTo = ledger.next(checkedUpTo);
      if (forwardedCommands.contains(ledger.payloadHashAt(checkedUpTo))) {
        throw cluster.violation(
            "I17", "the command of a non-member is committed at " + checkedUpTo);
      }
      if (forwardedChanges.contains(history.newest().change().requestId())) {
        throw cluster.violation("I17", "a membership change requested by a non-member has started");
      }
    }
  }
}
