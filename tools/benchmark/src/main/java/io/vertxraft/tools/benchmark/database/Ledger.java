package io.vertxraft.tools.benchmark.database;

import io.vertxraft.app.Index;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateIndex;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteContext;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The four tables of pgbench, with rows of the same width, and tables for the other works. */
record Ledger(
    StateMap<Integer, Account> accounts,
    StateMap<Integer, Teller> tellers,
    StateMap<Integer, Long> branches,
    StateMap<Long, Booking> history,
    StateMap<Integer, Order> orders,
    StateMap<Integer, Team> teams,
    @Index(of = "teams", by = "members") StateIndex<Integer, Team> byMember,
    StateMap<Integer, Document> documents) {
  static final int ACCOUNTS_PER_BRANCH = 100_000;
  static final int TELLERS_PER_BRANCH = 10;
  static final int AMOUNT_MAX = 5_000;
  static final int ORDERS = 100_000;
  static final int PAGE_ROWS = 1_000;
  static final int TEAM_SIZE = 1_000;

  private static final String FILLER = " ".repeat(84);

  static final RaftModel<Ledger> MODEL =
      RaftModel.transactional(Ledger.class)
          .threadSafeQueries()
          .writeVoid("open", Open.class, (ledger, open, ctx) -> ledger.open(open))
          .writeVoid("forget", ForgetHistory.class, (ledger, write, ctx) -> ledger.history.clear())
          .write("transfer", Transfer.class, Ledger::transfer)
          .writeVoid("place", Place.class, (ledger, place, ctx) -> ledger.place(place))
          .write("join", Join.class, (ledger, join, ctx) -> ledger.join(join.member()))
          .write("store", Document.class, (ledger, document, ctx) -> ledger.store(document))
          .query("page", Page.class, (ledger, page) -> ledger.page(page.from()))
          .query("count", Count.class, (ledger, query) -> ledger.count())
          .query("balance", Balance.class, (ledger, of) -> ledger.accounts.get(of.id()).balance())
          .query("total", Total.class, (ledger, query) -> ledger.total());

  record Account(int branch, long balance, String filler) {}

  record Teller(int branch, long balance) {}

  record Booking(int account, int teller, int branch, int amount, long timeMs) {}

  record Order(String customer, String city, long cents, int items, String note) {
    static Order of(int id) {
      return new Order(
          "customer-" + id,
          "city-" + id % 1_000,
          id % 9_973,
          id % 7,
          "leave it at the door, please");
    }

    boolean isLarge() {
      return items > 3;
    }
  }

  record Team(String name, List<String> members) {}

  /** Replaces the only document, and returns the length of its text. */
  record Document(long version, String text) implements Write<Integer> {}

  /** Creates orders. */
  record Place(int from, int count) implements Write<Void> {}

  /** Appends a member to the only team, drops the oldest, and returns the team's size. */
  record Join(String member) implements Write<Integer> {}

  record Page(int from) implements Query<List<Order>> {}

  /** Counts the large orders. */
  record Count() implements Query<Long> {}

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

  private void place(Place place) {
    for (int id = place.from(); id < place.from() + place.count(); id++) {
      orders.put(id, Order.of(id));
    }
  }

  private int join(String member) {
    Team old = teams.get(0);
    List<String> members =
        new ArrayList<>(
            old == null
                ? IntStream.range(0, TEAM_SIZE).mapToObj(i -> "user-" + i).toList()
                : old.members());
    members.remove(0);
    members.add(member);
    teams.put(0, new Team("red", members));
    return members.size();
  }

  private int store(Document document) {
    documents.put(0, document);
    return document.text().length();
  }

  private List<Order> page(int from) {
    return orders.atLeast(from).values().limit(PAGE_ROWS).toList();
  }

  private long count() {
    return orders.values().filter(Order::isLarge).count();
  }

  private long total() {
    return branches.values().mapToLong(Long::longValue).sum();
  }
}
