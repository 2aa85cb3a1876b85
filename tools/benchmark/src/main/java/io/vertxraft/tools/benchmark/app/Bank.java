package io.vertxraft.tools.benchmark.app;

import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.function.BiConsumer;

/** The same sorted accounts in each kind of state. */
enum Bank {
  MANAGED {
    @Override
    RaftModel<?> model() {
      return define(RaftModel.managed(ManagedAccounts.class));
    }
  },

  TRANSACTIONAL {
    @Override
    RaftModel<?> model() {
      return define(RaftModel.transactional(ManagedAccounts.class));
    }
  };

  record Account(String owner, long balance) {
    Account plus(long amount) {
      return new Account(owner, balance + amount);
    }
  }

  /** Opens the accounts with the numbers in a range, whose end is exclusive. */
  record Open(int from, int to) implements Write<Integer> {
    int into(BiConsumer<String, Account> accounts) {
      for (int i = from; i < to; i++) {
        accounts.accept(id(i), new Account("owner-" + i, 1));
      }
      return to;
    }
  }

  /** Adds 1 to an account, and fails if it does not exist. */
  record Deposit(String id) implements Write<Long> {}

  /** A {@link Deposit} whose handler first computes for a given CPU time. */
  record SlowDeposit(String id, int micros) implements Write<Long> {
    long into(ManagedAccounts state) {
      // Elapsed time would include the turns of the other members on a shared core.
      ThreadMXBean threads = ManagementFactory.getThreadMXBean();
      long end = threads.getCurrentThreadCpuTime() + micros * 1_000L;
      while (threads.getCurrentThreadCpuTime() < end) {
        Thread.onSpinWait();
      }
      return state.deposit(id);
    }
  }

  record ManagedAccounts(StateMap<String, Account> accounts) {
    long deposit(String id) {
      return accounts.update(id, old -> old.plus(1)).balance();
    }
  }

  abstract RaftModel<?> model();

  private static RaftModel<?> define(RaftModel<ManagedAccounts> base) {
    return base.write("open", Open.class, (s, open, ctx) -> open.into(s.accounts()::put))
        .write("deposit", Deposit.class, (s, d, ctx) -> s.deposit(d.id()))
        .write("slowDeposit", SlowDeposit.class, (s, d, ctx) -> d.into(s));
  }

  static String id(int number) {
    return "account-" + number;
  }
}
