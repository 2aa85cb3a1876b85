package io.vertxraft.runtime.host.liveness;

import io.vertx.core.json.JsonArray;
import io.vertxraft.impl.state.StateBudget;
import io.vertxraft.impl.state.StateBytes;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Estimates the size of another host's states: its last report, plus what the leaders of its groups
 * have added since. Each host counts that for its own leaders, and announces it while the reports
 * fail, so groups without a common host share one estimate. Confined to the host's context.
 */
final class PeerStates {
  /** A smaller change of the estimate, as a part of the limit, is not worth storing. */
  private static final int PART_OF_LIMIT = 64;

  private final StateBudget budget;
  private final Map<String, StateBytes> growthByHost = new HashMap<>();

  /** The last report, and the growth that other hosts have announced. */
  private StateBytes foreign = StateBytes.ZERO;

  private StateBytes reported = StateBytes.ZERO;
  private StateBytes storedSize = StateBytes.ZERO;
  private StateBytes storedLimits = StateBytes.ZERO;

  /** Continues from the result of {@link #store}, which may be null. */
  PeerStates(String nodeId, JsonArray stored) {
    this.budget = new StateBudget(new StateBudget.Limit(nodeId, 0));
    if (stored != null) {
      storedLimits = new StateBytes(stored.getLong(0), stored.getLong(1));
      budget.limits(storedLimits);
      reported(new StateBytes(stored.getLong(2), stored.getLong(3)));
      budget.add(new StateBytes(stored.getLong(4), stored.getLong(5)));
      storedSize = budget.size();
    }
  }

  /** Returns the estimate, to which the local leaders add their changes. Thread-safe. */
  StateBudget budget() {
    return budget;
  }

  void reported(StateBytes size) {
    budget.add(size.minus(budget.size()));
    reported = size;
    foreign = size;
    growthByHost.clear();
  }

  /** Sets what the leaders on a third host have added since the last report. */
  void announced(String from, StateBytes growth) {
    StateBytes change = growth.minus(growthByHost.getOrDefault(from, StateBytes.ZERO));
    growthByHost.put(from, growth);
    foreign = foreign.plus(change);
    budget.add(change);
  }

  /** Returns what the local leaders have added since the last report. */
  StateBytes ownGrowth() {
    return budget.size().minus(foreign);
  }

  boolean hasNewLimits() {
    return !budget.limits().equals(storedLimits);
  }

  boolean hasNewSize() {
    StateBytes change = budget.size().minus(storedSize);
    return differs(change.heap(), storedLimits.heap())
        || differs(change.total(), storedLimits.total());
  }

  private static boolean differs(long change, long limit) {
    return limit > 0 && Math.abs(change) > limit / PART_OF_LIMIT;
  }

  /** Returns what a restart needs. The other hosts announce their growth again. */
  JsonArray store() {
    storedLimits = budget.limits();
    storedSize = budget.size();
    JsonArray numbers = new JsonArray();
    Stream.of(storedLimits, reported, ownGrowth())
        .forEach(pair -> numbers.add(pair.heap()).add(pair.total()));
    return numbers;
  }
}
