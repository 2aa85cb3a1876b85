package io.vertxraft.examples.guide;

import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteContext;

class Transfers {
  record State(StateMap<String, Long> balances) {}

  record Transfer(String from, String to, long amount) implements Write<Void> {}

  record Total() implements Query<Long> {}

  static final RaftModel<State> MODEL =
      RaftModel.transactional(State.class)
          .writeVoid("transfer", Transfer.class, Transfers::transfer)
          .query("total", Total.class, Transfers::total);

  static void transfer(State state, Transfer transfer, WriteContext context) {
    state.balances().merge(transfer.to(), transfer.amount(), Math::addExact);
    long left = state.balances().merge(transfer.from(), -transfer.amount(), Math::addExact);
    if (left < 0) {
      throw new CommandRefusedException("OVERDRAWN", "the balance is too low"); // undoes both
    }
  }

  static long total(State state, Total query) {
    return state.balances().values().mapToLong(Long::longValue).sum();
  }
}
