package io.vertxraft.examples.benchmark.app;

import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** The same sorted accounts in each kind of state. */
enum Bank {
  JSON {
    @Override
    RaftModel<?> model() {
      return RaftModel.json(JsonAccounts.class, JsonAccounts::new)
          .write("open", Open.class, (s, open, ctx) -> open.into(s.accounts::put))
          .write(
              "deposit",
              Deposit.class,
              (s, d, ctx) -> s.accounts.compute(d.id(), (id, old) -> old.plus(1)).balance());
    }
  },

  MANAGED {
    @Override
    RaftModel<?> model() {
      return RaftModel.managed(ManagedAccounts.class)
          .write("open", Open.class, (s, open, ctx) -> open.into(s.accounts()::put))
          .write(
              "deposit",
              Deposit.class,
              (s, d, ctx) -> s.accounts().update(d.id(), old -> old.plus(1)).balance());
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

  static final class JsonAccounts {
    final Map<String, Account> accounts = new TreeMap<>();
  }

  record ManagedAccounts(StateMap<String, Account> accounts) {}

  abstract RaftModel<?> model();

  static String id(int number) {
    return "account-" + number;
  }
}
