package io.vertxraft.app.scenarios.keys;

import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.StateValue;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteContext;

/** A balance, and how often each request has changed it. */
record Till(StateValue<Long> balance, StateMap<String, Long> effects) {
  /** Replies with the balance, which must not become negative. */
  record Add(String request, long amount) implements Write<Long> {}

  record Balance() implements Query<Long> {}

  static final RaftModel<Till> MODEL = withCalls(RaftModel.transactional(Till.class));

  static RaftModel<Till> withCalls(RaftModel<Till> model) {
    return model
        .write("add", Add.class, Till::add)
        .query("balance", Balance.class, (till, query) -> till.balance.getOrDefault(0L));
  }

  private long add(Add add, WriteContext context) {
    effects.merge(add.request(), 1L, Long::sum);
    long total = balance.merge(add.amount(), Math::addExact);
    if (total < 0) {
      throw new CommandRefusedException("OVERDRAWN", "the balance would be " + total);
    }
    return total;
  }
}
