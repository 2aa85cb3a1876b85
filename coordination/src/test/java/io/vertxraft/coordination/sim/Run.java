package io.vertxraft.coordination.sim;

import static io.vertxraft.impl.text.Text.format;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.vertxraft.testkit.impl.run.SimCluster;
import io.vertxraft.testkit.impl.run.SimNode;
import io.vertxraft.testkit.impl.sim.SimLoop;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What all parts of one run share: the group, virtual time, the verdict and the coverage. */
final class Run {
  static final String CLUSTER = "sim";
  static final long ELECTION_TIMEOUT_MS = 300;
  static final long SESSION_TIMEOUT_MS = 3_000;
  static final long STOP_TIMEOUT_MS = 900;
  static final long WORK_LIMIT_MS = 8 * STOP_TIMEOUT_MS;
  static final int CLIENTS = 4;

  /**
   * The fastest voter's clock is less than the drift bound of 10% ahead of the slowest client's.
   */
  static final double VOTER_RATE_MAX = 1.04;

  static final double CLIENT_RATE_MIN = 0.95;

  final SimCluster cluster;
  final SimLoop loop;
  final Map<Mark, Long> marks = new EnumMap<>(Mark.class);

  /** All clients that have ever been started, by node id. */
  final Map<String, SimClient> clients = new LinkedHashMap<>();

  /** The current voters. As many further nodes wait to replace them. */
  List<SimNode> voters;

  /** Whether the clients keep starting new calls. */
  boolean loaded = true;

  Run(SimCluster cluster) {
    this.cluster = cluster;
    this.loop = cluster.world().loop();
    this.voters = cluster.nodes().subList(0, cluster.nodes().size() / 2);
  }

  static long nanos(long ms) {
    return MILLISECONDS.toNanos(ms);
  }

  static <T> T pick(SimRandom random, List<T> choices) {
    return choices.get((int) random.below(choices.size()));
  }

  long now() {
    return loop.nowNanos();
  }

  List<SimClient> liveClients() {
    return clients.values().stream().filter(SimClient::isLive).toList();
  }

  void reached(Mark mark) {
    marks.merge(mark, 1L, Long::sum);
  }

  void reachedIf(boolean condition, Mark mark) {
    if (condition) {
      reached(mark);
    }
  }

  /** Ends the run after the current step unless the condition holds. */
  void check(boolean condition, Rule rule, String message, Object... arguments) {
    if (!condition) {
      loop.fail(rule.name(), format(message, arguments), null);
    }
  }
}
