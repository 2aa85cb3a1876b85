package io.vertxraft.testkit.impl.run;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.consensus.RaftCore;
import io.vertxraft.runtime.peers.CurrentMembers;
import io.vertxraft.testkit.impl.sim.WorldMark;
import java.util.List;

/**
 * Restarts healthy members with slow replays, under load. Checks Loaded Successor (I36): a leader
 * chooses a member that replays its log only if no other one could lead. A group whose members all
 * replay must still elect a leader and become ready (L6).
 */
final class ReplayTrial {
  private static final int WITHIN = 40;
  private static final double LOAD = 40;

  /** The length of a replay, in election timeouts. */
  private static final int REPLAY = 5;

  private final RunContext run;
  private final SimCluster cluster;
  private final LivenessClock clock;
  private final List<SimNode> core;

  ReplayTrial(RunContext run, LivenessClock clock, List<SimNode> core) {
    this.run = run;
    this.cluster = run.cluster();
    this.clock = clock;
    this.core = core;
  }

  /** Plays the trial on members that have converged. */
  void play() {
    run.workload().start(LOAD);
    core.forEach(this::transferDuringReplay);
    core.forEach(this::restartSlow);
    cluster.run(REPLAY * clock.unitMs());
    awaitReplays();
  }

  private void restartSlow(SimNode node) {
    node.deployment().batchMs(REPLAY * clock.unitMs());
    node.machine().kill();
    cluster.boot(node);
  }

  private void awaitReplays() {
    core.forEach(node -> node.deployment().batchMs(0));
    if (!clock.happens(() -> core.stream().allMatch(ReplayTrial::isRecovered), WITHIN)) {
      throw clock.violation("L6", "a healthy member did not finish its replay");
    }
  }

  private static boolean isRecovered(SimNode node) {
    return node.isRunning() && node.runtime().core().isRecovered();
  }

  private void transferDuringReplay(SimNode slow) {
    if (cluster.leaderAmong(core) == slow) {
      return;
    }
    restartSlow(slow);
    // The leader has now either heard the new process, or takes the member for silent.
    cluster.run(2 * clock.unitMs());
    SimNode leader = cluster.leaderAmong(core);
    if (leader != null
        && slow.isRunning()
        && !isRecovered(slow)
        && core.stream().anyMatch(other -> couldSucceed(leader, other))) {
      RaftCore raft = leader.runtime().core();
      leader.runtime().transferLeadership();
      cluster.runUntil(() -> raft.leadership().transferTarget() != null, clock.unitMs());
      cluster.world().loop().reached(WorldMark.TRANSFERRED_DURING_REPLAY);
      if (slow.nodeId().equals(raft.leadership().transferTarget())) {
        throw cluster.violation(
            "I36",
            format("%s transfers to %s, which replays its log", leader.nodeId(), slow.nodeId()));
      }
    }
    awaitReplays();
  }

  private static boolean couldSucceed(SimNode leader, SimNode other) {
    RaftCore raft = leader.runtime().core();
    return other != leader
        && isRecovered(other)
        && raft.configuration().voters().contains(other.nodeId())
        && CurrentMembers.of(leader.nextOptions(), raft).stream()
            .anyMatch(each -> each.getNodeId().equals(other.nodeId()) && each.getPriority() > 0);
  }
}
