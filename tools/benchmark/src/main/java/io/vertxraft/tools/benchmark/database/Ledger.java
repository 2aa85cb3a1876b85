package io.vertxraft.tools.benchmark.database;

import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteContext;

/** The four tables of pgbench, with rows of the same width. */
record Ledger(
    StateMap<Integer, Account> accounts,
    StateMap<Integer, Teller> tellers,
    StateMap<Integer, Long> branches,
    StateMap<Long, Booking> history) {
  static final int ACCOUNTS_PER_BRANCH = 100_000;
  static final int TELLERS_PER_BRANCH = 10;
  static final int AMOUNT_MAX = 5_000;

  private static final String FILLER = " ".repeat(84);

  static final RaftModel<Ledger> MODEL =
      RaftModel.transactional(Ledger.class)
          .writeVoid("open", Open.class, (ledger, open, ctx) -> ledger.open(open))
          .writeVoid("forget", ForgetHistory.class, (ledger, write, ctx) -> ledger.history.clear())
          .write("transfer", Transfer.class, Ledger::transfer)
          .query("balance", Balance.class, (ledger, of) -> ledger.accounts.get(of.id()).balance())
          .query("total", Total.class, (ledger, query) -> ledger.total());

  record Account(int branch, long balance, String filler) {}

  record Teller(int branch, long balance) {}

  record Booking(int account, int teller, int branch, int amount, long timeMs) {}

  /** Creates accounts, and the branches and tellers that belong to them. */
  record Open(int from, int count) implements Write<Void> {}

  record ForgetHistory() implements Write<Void> {}

  /** Returns the account's new balance. */
  record Transfer(int account, int teller, int branch, int amount, boolean hot)
      implements Write<Long> {}

  record Balance(int id) implements Query<Long> {}

  /** Sums the balances of the branches. */
  record Total() implements Query<Long> {}

  private void open(Open open) {
    for (int id = open.from(); id < open.from() + open.count(); id++) {
      int branch = id / ACCOUNTS_PER_BRANCH;
      accounts.put(id, new Account(branch, 0, FILLER));
      if (id % ACCOUNTS_PER_BRANCH == 0) {
        branches.put(branch, 0L);
        for (int i = 0; i < TELLERS_PER_BRANCH; i++) {
          tellers.put(branch * TELLERS_PER_BRANCH + i, new Teller(branch, 0));
        }
      }
    }
  }

  private long transfer(Transfer transfer, WriteContext ctx) {
    int amount = transfer.amount();
    if (transfer.hot()) {
      tellers.update(transfer.teller(), old -> new Teller(old.branch(), old.balance() + amount));
      branches.update(transfer.branch(), old -> old + amount);
    }
    history.put(
        ctx.revision(),
        new Booking(
            transfer.account(), transfer.teller(), transfer.branch(), amount, ctx.timeMs()));
    return accounts
        .update(
            transfer.account(),
            old -> new Account(old.branch(), old.balance() + amount, old.filler()))
        .balance();
  }

  private long total() {
    return branches.values().mapToLong(Long::longValue).sum();
  }
}
