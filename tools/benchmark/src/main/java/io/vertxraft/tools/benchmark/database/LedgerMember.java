package io.vertxraft.tools.benchmark.database;

import io.vertx.core.Future;
import io.vertxraft.Consistency;
import io.vertxraft.tools.benchmark.database.Ledger.Order;
import io.vertxraft.tools.benchmark.member.MemberMain;
import io.vertxraft.tools.benchmark.peer.Completion;
import io.vertxraft.tools.benchmark.peer.ReadKind;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** A process that calls the {@link Ledger}: one of its members, or a remote client. */
public final class LedgerMember extends ModelProcess {
  /** Opens the accounts of the branch that follows the word. */
  static final String OPEN = "open";

  /** Creates the orders. */
  static final String PLACE = "place";

  /** Empties the history, as pgbench does, and selects the work that follows the word. */
  static final String PREPARE = "prepare";

  /** Returns the sum of this process's acknowledged changes to branches. */
  static final String BOOKED = "booked";

  static final String TOTAL = "total";

  private static final int OPENED_PER_WRITE = 2_000;
  private static final String TEXT = "some text ".repeat(50_000);
  private static final long LARGE_ORDERS =
      IntStream.range(0, Ledger.ORDERS).mapToObj(Order::of).filter(Order::isLarge).count();

  private final AtomicLong booked = new AtomicLong();
  private final int branches;
  private volatile Work work = Work.READ;

  private LedgerMember(String id, String members, String directory, int branches) {
    super(Ledger.MODEL, id, members, directory);
    this.branches = branches;
  }

  /** Arguments: the id, the members, the data directory, and the number of branches. */
  public static void main(String[] args) {
    MemberMain.serve(
        members ->
            members.add(new LedgerMember(args[0], args[1], args[2], Integer.parseInt(args[3]))));
  }

  @Override
  public void apply(byte[] ignored, Completion completion) {
    call(completion);
  }

  @Override
  public void read(ReadKind ignored, Completion completion) {
    call(completion);
  }

  private void call(Completion completion) {
    Future<?> reply = call(work, ThreadLocalRandom.current());
    if (work.pauses()) {
      reply.onComplete(
          done -> vertx.setTimer(Work.PAUSE_MILLIS, timer -> completion.done(done.cause())));
    } else {
      reply.onComplete(done -> completion.done(done.cause()));
    }
  }

  /** Makes one call, and verifies its reply. */
  private Future<?> call(Work kind, ThreadLocalRandom random) {
    return switch (kind) {
      case HOT, PAUSED_WRITE -> transfer(true, random);
      case SPREAD -> transfer(false, random);
      case READ, PAUSED_READ, IDLE -> balance(Consistency.LINEARIZABLE);
      case LEASE, PAUSED_LEASE -> balance(Consistency.LEASE);
      case PAGE -> page(random.nextInt(Ledger.ORDERS - Ledger.PAGE_ROWS));
      case SCAN ->
          client
              .read(new Ledger.Count(), Consistency.LEASE)
              .expecting(count -> count == LARGE_ORDERS);
      case APPEND ->
          client
              .apply(new Ledger.Join("new-" + random.nextInt()))
              .expecting(size -> size == Ledger.TEAM_SIZE);
      case LARGE ->
          client
              .apply(new Ledger.Document(random.nextLong(), TEXT))
              .expecting(length -> length == TEXT.length());
    };
  }

  private Future<?> transfer(boolean isHot, ThreadLocalRandom random) {
    Ledger.Transfer transfer =
        new Ledger.Transfer(
            randomAccount(),
            random.nextInt(branches * Ledger.TELLERS_PER_BRANCH),
            random.nextInt(branches),
            random.nextInt(-Ledger.AMOUNT_MAX, Ledger.AMOUNT_MAX + 1),
            isHot);
    return client
        .apply(transfer)
        .andThen(done -> booked.addAndGet(done.succeeded() && isHot ? transfer.amount() : 0));
  }

  private Future<?> balance(Consistency consistency) {
    return client
        .read(new Ledger.Balance(randomAccount()), consistency)
        .expecting(Objects::nonNull);
  }

  private Future<?> page(int from) {
    int last = Ledger.PAGE_ROWS - 1;
    return client
        .read(new Ledger.Page(from), Consistency.LEASE)
        .expecting(page -> page.size() == last + 1 && page.get(last).equals(Order.of(from + last)));
  }

  private int randomAccount() {
    return ThreadLocalRandom.current().nextInt(branches * Ledger.ACCOUNTS_PER_BRANCH);
  }

  @Override
  public String answer(String command) {
    String[] words = command.split(" ", 2);
    switch (words[0]) {
      case OPEN -> {
        int first = Integer.parseInt(words[1]) * Ledger.ACCOUNTS_PER_BRANCH;
        for (int i = 0; i < Ledger.ACCOUNTS_PER_BRANCH; i += OPENED_PER_WRITE) {
          client.apply(new Ledger.Open(first + i, OPENED_PER_WRITE)).await();
        }
        return "";
      }
      case PLACE -> {
        for (int from = 0; from < Ledger.ORDERS; from += OPENED_PER_WRITE) {
          client.apply(new Ledger.Place(from, OPENED_PER_WRITE)).await();
        }
        return "";
      }
      case PREPARE -> {
        work = Work.valueOf(words[1]);
        client.apply(new Ledger.ForgetHistory()).await();
        return "";
      }
      case BOOKED -> {
        return booked.toString();
      }
      case TOTAL -> {
        return client.read(new Ledger.Total()).await().toString();
      }
      default -> {
        return super.answer(command);
      }
    }
  }
}
