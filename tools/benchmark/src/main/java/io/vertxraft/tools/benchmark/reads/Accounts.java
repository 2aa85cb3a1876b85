package io.vertxraft.tools.benchmark.reads;

import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;

/** A replicated table of accounts. */
record Accounts(StateMap<Integer, Account> rows) {
  record Open(int from, int to) implements Write<Void> {}

  record Get(int id) implements Query<Account> {}

  static RaftModel<Accounts> model(boolean hasThreadSafeQueries) {
    RaftModel<Accounts> model =
        RaftModel.transactional(Accounts.class)
            .writeVoid("open", Open.class, (accounts, open, ctx) -> accounts.open(open))
            .query("get", Get.class, (accounts, get) -> accounts.rows.get(get.id()));
    return hasThreadSafeQueries ? model.threadSafeQueries() : model;
  }

  private void open(Open open) {
    for (int id = open.from(); id < open.to(); id++) {
      rows.put(id, Account.of(id));
    }
  }
}
