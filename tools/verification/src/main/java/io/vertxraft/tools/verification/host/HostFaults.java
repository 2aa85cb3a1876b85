package io.vertxraft.tools.verification.host;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupInfo;
import io.vertxraft.RaftHost;
import io.vertxraft.spi.StorageException;
import io.vertxraft.testkit.impl.sim.SimNetwork;
import io.vertxraft.testkit.impl.sim.StorageCallMoment;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Injects random faults of nodes, disks, clocks and the network. */
final class HostFaults {
  private final HostRun run;
  private final SimHosts hosts;
  private final SimNetwork network;

  /** The random numbers of the current step. */
  private SimRandom random;

  /** The processes that are closing or whose storage may have failed, by node. */
  private final Map<String, RaftHost> doomed = new TreeMap<>();

  private final SimRandom replays;
  private int wipes;
  private SimHost wiped;

  /**
   * @param wipes how many disks may be lost
   */
  HostFaults(HostRun run, int wipes) {
    this.run = run;
    this.hosts = run.hosts;
    this.network = hosts.network();
    this.random = hosts.loop().random("host faults");
    this.replays = hosts.loop().random("slow replays");
    this.wipes = wipes;
  }

  void start() {
    long timeoutNanos = run.electionTimeoutMs * HostRun.NANOS_PER_MS;
    boolean ordered = random.chance(0.5);
    long delay = random.between(100_000, timeoutNanos / 50);
    double loss = random.chance(0.5) ? 0 : random.fraction() * (ordered ? 0.01 : 0.1);
    double duplicates = random.chance(0.5) ? 0 : random.fraction() * 0.1;
    double late = random.chance(0.7) ? 0 : 0.01;
    run.note(
        format(
            "links: ordered %s, delay %d ns, loss %.3f, duplicates %.3f, late %.2f",
            ordered, delay, loss, duplicates, late));
    network.eachLink(
        link ->
            link.ordered(ordered)
                .delay(delay)
                .jitter(delay / 2)
                .dropProbability(loss)
                .duplicateProbability(duplicates)
                .lateReplay(late, 20 * timeoutNanos));
    for (SimHost host : hosts.hosts()) {
      host.machine().disk().latency(random.between(100_000, timeoutNanos / 100), 500_000);
      host.machine().clock().setRate(0.98 + random.fraction() * 0.04);
    }
  }

  /** Returns the node that has lost its disk, or null. */
  SimHost wiped() {
    return wiped;
  }

  void strike(SimRandom step) {
    random = step;
    SimHost host = run.anyHost(random);
    if (host == null) {
      return;
    }
    long ms = 1 + random.exponential((random.chance(0.2) ? 15 : 3) * run.electionTimeoutMs);
    String what = wipes > 1 && random.chance(0.3) ? wipeSeveral(ms) : inject(host, ms);
    run.note(format("%s: %s, %d ms", host.nodeId(), what, ms));
  }

  /** Restarts nodes with empty disks, cut off from all nodes that remember the cluster. */
  private String wipeSeveral(long ms) {
    Set<String> ids = new TreeSet<>();
    for (SimHost host = run.anyHost(random);
        host != null && wipes > 0;
        host = run.anyHost(random)) {
      ids.add(host.nodeId());
      end(host, 0, 1);
    }
    network.partition(ids);
    run.later(ms + 5 * run.electionTimeoutMs, network::healAll);
    return "wipe and partition of " + ids;
  }

  private String inject(SimHost host, long ms) {
    int draw = (int) random.below(18);
    if (draw < 7) {
      return end(host, draw, ms);
    }
    if (draw < 11) {
      return partition(host, draw - 7, ms);
    }
    switch (draw) {
      case 11, 12 -> {
        host.pause(ms);
        return "pause";
      }
      case 13 -> {
        host.stallDisk(ms);
        return "disk stall";
      }
      case 14 -> {
        host.stallLoop((int) random.below(host.loops()), ms);
        return "event loop stall";
      }
      case 15 -> {
        RaftHost process = doom(host, ms);
        process.close().onComplete(closed -> run.later(0, () -> replace(host, process)));
        return "shutdown";
      }
      case 16 -> {
        doom(host, ms);
        host.machine().disk().failNextSync(StorageException.Kind.IO_ERROR);
        return "failed sync";
      }
      default -> {
        host.machine().sleep(ms * HostRun.NANOS_PER_MS);
        return "sleep";
      }
    }
  }

  private RaftHost doom(SimHost host, long ms) {
    RaftHost process = host.api();
    doomed.put(host.nodeId(), process);
    run.later(ms, () -> replace(host, process));
    return process;
  }

  /** Restarts a node, unless the given process has already ended. */
  private void replace(SimHost host, RaftHost process) {
    if (host.isHost() && host.api() == process) {
      host.kill();
      restart(host);
    }
  }

  private String end(SimHost host, int kind, long ms) {
    for (SimReplica replica : host.replicas()) {
      run.reachedIf(
          replica.isQuiescent(),
          replica.core().isLeader()
              ? HostMark.QUIESCENT_LEADER_LOST
              : HostMark.QUIESCENT_FOLLOWER_LOST);
    }
    run.later(random.chance(0.3) ? ms / 20 : ms, () -> restart(host));
    if (kind < 2 * wipes) {
      wipes--;
      wiped = host;
      host.wipe();
      return "wipe";
    } else if (kind < 3) {
      host.crash();
      return "power cut";
    } else if (kind < 5) {
      host.kill();
      return "kill";
    } else if (kind < 6) {
      host.machine()
          .crashAtStorageCall(
              (int) random.between(1, 5),
              HostRun.pick(random, List.of(StorageCallMoment.values())));
      return "power cut in a storage call";
    }
    host.machine().killInSync((int) random.between(1, 3));
    return "kill in a sync";
  }

  void restart(SimHost host) {
    host.machine().cancelStorageCrash();
    if (!host.isUp()) {
      run.note(host.nodeId() + " starts");
      host.machine().disk().heal();
      drawReplay(host);
      Future<Void> started = host.start();
      RaftHost process = host.api();
      started.onFailure(
          cause -> {
            if (doomed.get(host.nodeId()) != process) {
              hosts.loop().fail("SELF", host.nodeId() + " cannot start: " + cause, cause);
            }
          });
    }
  }

  private void drawReplay(SimHost host) {
    long ms =
        run.turbulent && replays.chance(0.3) ? replays.between(2, 8) * run.electionTimeoutMs : 0;
    host.slowReplays(ms);
    if (ms > 0) {
      run.later(ms / 2, () -> requireOutOfSync(host));
      run.later(ms, () -> host.slowReplays(0));
    }
  }

  /** Checks Loaded Successor (I36) in a listing. */
  private void requireOutOfSync(SimHost slow) {
    SimHost observer = run.anyHost(replays);
    if (observer == null) {
      return;
    }
    List<SimReplica> before = slow.replicas();
    observer
        .api()
        .listGroups(new GroupFilter())
        .onSuccess(
            page -> {
              for (GroupInfo group : page.groups()) {
                SimReplica replica = slow.replica(group.groupId());
                if (replica != null && before.contains(replica) && !replica.core().isRecovered()) {
                  run.reached(HostMark.LISTED_DURING_REPLAY);
                  if (group.inSync().contains(slow.nodeId())) {
                    hosts.loop().fail("I36", "a replaying replica is in sync: " + replica, null);
                  }
                }
              }
            });
  }

  private String partition(SimHost host, int kind, long ms) {
    String nodeId = host.nodeId();
    String other = HostRun.pick(random, HostRun.NODES);
    run.reachedIf(
        host.replicas().stream().anyMatch(r -> r.isQuiescent() && r.core().isLeader()),
        HostMark.QUIESCENT_LEADER_PARTITIONED);
    run.later(ms, network::healAll);
    switch (kind) {
      case 0 -> {
        network.partition(new TreeSet<>(List.of(nodeId, other)));
        return "partition with " + other;
      }
      case 1 -> {
        network.cutOneWay(nodeId, other);
        return "cut towards " + other;
      }
      case 2 -> {
        network.clogNode(nodeId, ms * HostRun.NANOS_PER_MS);
        return "clog";
      }
      default -> {
        network.isolate(nodeId);
        return "isolation";
      }
    }
  }

  /** Repairs the network and the disks, waits for pauses to end, and starts all nodes. */
  void heal() {
    network.healAll();
    network.forgetLate();
    network.eachLink(link -> link.dropProbability(0).duplicateProbability(0).lateReplay(0, 1));
    for (SimHost host : hosts.hosts()) {
      host.machine().disk().heal();
      host.slowReplays(0);
      host.machine().cancelStorageCrash();
    }
    doomed.forEach((nodeId, process) -> replace(hosts.host(nodeId), process));
    hosts.startAll();
    hosts.require(
        () ->
            hosts.hosts().stream().noneMatch(SimHost::isPaused)
                && HostRun.NODES.stream().map(hosts::host).allMatch(SimHost::isHost),
        1_000 * run.electionTimeoutMs,
        "all nodes run");
  }
}
