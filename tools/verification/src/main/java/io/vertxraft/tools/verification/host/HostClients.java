package io.vertxraft.tools.verification.host;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Consistency;
import io.vertxraft.runtime.node.NodeRuntime;
import io.vertxraft.testkit.impl.ChainHash;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.HashMap;
import java.util.Map;

/** Sends bursts of commands and reads to random groups, and checks the replies. */
final class HostClients {
  private final HostRun run;
  private final SimHosts hosts;
  private final CallHistory history;

  /** The reply with the highest index that a client has received from each group. */
  private final Map<GroupHistory, Long> acknowledged = new HashMap<>();

  HostClients(HostRun run) {
    this.run = run;
    this.hosts = run.hosts;
    this.history = new CallHistory(hosts);
  }

  void requireLinearizable() {
    history.check();
  }

  void burst(SimRandom random) {
    String groupId = HostRun.pick(random, run.groupIds);
    long calls = random.chance(0.5) ? 1 : random.between(2, 30);
    long spanMs = random.between(1, 4 * run.electionTimeoutMs);
    for (int i = 0; i < calls; i++) {
      run.later(random.below(spanMs), () -> call(groupId, random));
    }
  }

  private void call(String groupId, SimRandom random) {
    SimHost host = run.anyHost(random);
    if (host == null) {
      return;
    }
    if (random.chance(0.5)) {
      write(host, groupId);
    } else {
      read(host, groupId, random.chance(0.6) ? Consistency.LEASE : Consistency.LINEARIZABLE);
    }
  }

  /** Applies a command through a host. */
  Future<Buffer> write(SimHost host, String groupId) {
    Buffer command = hosts.nextCommand();
    Map<GroupHistory, Long> before = known(groupId);
    boolean quiescent = hosts.isQuiescent(groupId);
    boolean remote = host.replica(groupId) == null;
    return host.api()
        .group(groupId)
        .apply(command)
        .onComplete(history.begin(groupId, command))
        .onFailure(cause -> run.requireExpected("a write to " + groupId, cause))
        .onSuccess(
            bytes -> {
              Tally.Reply reply = Tally.Reply.of(bytes);
              GroupHistory group = check("write", host, groupId, reply, before);
              group.oracles().acknowledged(reply.index(), ChainHash.bytes(command.getBytes()));
              run.reached(HostMark.WRITE_ACKNOWLEDGED);
              run.reachedIf(quiescent, HostMark.WRITE_TO_A_QUIESCENT_GROUP);
              run.reachedIf(remote, HostMark.WRITE_THROUGH_A_NODE_WITHOUT_REPLICA);
            });
  }

  private void read(SimHost host, String groupId, Consistency consistency) {
    Map<GroupHistory, Long> before = known(groupId);
    boolean lease = consistency.equals(Consistency.LEASE);
    boolean quiescent = hosts.isQuiescent(groupId);
    NodeRuntime local = host.node(groupId);
    boolean valid = local != null && local.lease().valid();
    host.api()
        .group(groupId)
        .read(consistency, Buffer.buffer("?"))
        .onComplete(history.begin(groupId, null))
        .onFailure(cause -> run.requireExpected("a read of " + groupId, cause))
        .onSuccess(
            bytes -> {
              check(consistency + " read", host, groupId, Tally.Reply.of(bytes), before);
              run.reachedIf(lease && quiescent, HostMark.LEASE_READ_OF_A_QUIESCENT_GROUP);
              run.reachedIf(lease && valid, HostMark.READ_ON_A_VALID_LEASE);
            });
  }

  /** Returns the least index that each group with an id may report from now on. */
  private Map<GroupHistory, Long> known(String groupId) {
    Map<GroupHistory, Long> floors = new HashMap<>();
    for (GroupHistory group : hosts.oracles().histories(groupId)) {
      floors.put(
          group,
          run.destroyed.contains(group) ? Long.MAX_VALUE : acknowledged.getOrDefault(group, 0L));
    }
    return floors;
  }

  private GroupHistory check(
      String call,
      SimHost host,
      String groupId,
      Tally.Reply reply,
      Map<GroupHistory, Long> before) {
    GroupHistory group = hosts.oracles().history(groupId, reply.identity());
    long floor = before.getOrDefault(group, 0L);
    String what = format("a %s of %s through %s", call, group, host.nodeId());
    if (floor == Long.MAX_VALUE) {
      hosts.loop().fail(DeletionOracle.DESTROYED, what + " succeeded after its destruction", null);
    } else if (reply.index() < floor) {
      hosts
          .loop()
          .fail(
              "R-39",
              format("%s saw index %d after %d was acknowledged", what, reply.index(), floor),
              null);
    }
    acknowledged.merge(group, reply.index(), Math::max);
    return group;
  }
}
