package io.vertxraft.tools.benchmark.database;

import io.vertxraft.Consistency;
import io.vertxraft.tools.benchmark.member.MemberMain;
import io.vertxraft.tools.benchmark.peer.Completion;
import io.vertxraft.tools.benchmark.peer.ReadKind;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/** A process that calls the {@link Ledger}: one of its members, or a remote client. */
public final class LedgerMember extends ModelProcess {
  /** Opens the accounts of the branch that follows the word. */
  static final String OPEN = "open";

  /** Empties the history, as pgbench does, and selects the work that follows the word. */
  static final String PREPARE = "prepare";

  /** Returns the sum of this process's acknowledged changes to branches. */
  static final String BOOKED = "booked";

  static final String TOTAL = "total";

  private static final int OPENED_PER_WRITE = 2_000;

  private final AtomicLong booked = new AtomicLong();
  private final int branches;
  private volatile boolean isHot;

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
    ThreadLocalRandom random = ThreadLocalRandom.current();
    Ledger.Transfer transfer =
        new Ledger.Transfer(
            randomAccount(),
            random.nextInt(branches * Ledger.TELLERS_PER_BRANCH),
            random.nextInt(branches),
            random.nextInt(-Ledger.AMOUNT_MAX, Ledger.AMOUNT_MAX + 1),
            isHot);
    client
        .apply(transfer)
        .onComplete(
            done -> {
              booked.addAndGet(done.succeeded() && transfer.hot() ? transfer.amount() : 0);
              completion.done(done.cause());
            });
  }

  @Override
  public void read(ReadKind kind, Completion completion) {
    Ledger.Balance query = new Ledger.Balance(randomAccount());
    (kind == ReadKind.LEASE ? client.read(query, Consistency.LEASE) : client.read(query))
        .onComplete(done -> completion.done(done.cause()));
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
      case PREPARE -> {
        isHot = Work.valueOf(words[1]) == Work.HOT;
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
