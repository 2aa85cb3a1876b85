package io.vertxraft.tools.benchmark.database;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Consistency;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.tools.benchmark.member.MemberMain;
import io.vertxraft.tools.benchmark.peer.Completion;
import io.vertxraft.tools.benchmark.peer.RaftMember;
import io.vertxraft.tools.benchmark.peer.ReadKind;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/** A process that calls the {@link Ledger}: one of its members, or a remote client. */
public final class LedgerMember implements RaftMember {
  /** The id of the process that is no member. */
  static final String CLIENT = "client";

  /** Opens the accounts of the branch that follows the word. */
  static final String OPEN = "open";

  /** Empties the history, as pgbench does, and selects the work that follows the word. */
  static final String PREPARE = "prepare";

  /** Returns the sum of this process's acknowledged changes to branches. */
  static final String BOOKED = "booked";

  static final String TOTAL = "total";

  private static final int OPENED_PER_WRITE = 2_000;

  private final Vertx vertx = Vertx.vertx();
  private final AtomicLong booked = new AtomicLong();
  private final int branches;
  private final AppClient ledger;
  private volatile Context callers;
  private volatile boolean isHot;

  private LedgerMember(String id, String members, String directory, int branches) {
    this.branches = branches;
    vertx
        .deployVerticle(
            context -> {
              callers = context;
              return Future.succeededFuture();
            })
        .await();
    if (id.equals(CLIENT)) {
      // Created on the callers' context, as in a verticle's start.
      ledger =
          Future.<AppClient>future(
                  client ->
                      callers.runOnContext(
                          started ->
                              client.complete(RaftApp.connect(vertx, Ledger.MODEL, members))))
              .await();
    } else {
      JsonObject options =
          JsonObject.of("bootstrap", "auto", "nodeId", id, "members", members, "data", directory)
              .put("transport", JsonObject.of("serveClients", true));
      RaftApp<Ledger> app = new RaftApp<>(Ledger.MODEL, new RaftAppOptions(options));
      vertx.deployVerticle(app).await();
      ledger = app;
    }
  }

  /** Arguments: the id, the members, the data directory, and the number of branches. */
  public static void main(String[] args) {
    MemberMain.serve(
        members ->
            members.add(new LedgerMember(args[0], args[1], args[2], Integer.parseInt(args[3]))));
  }

  @Override
  public boolean isLeader() {
    return !(ledger instanceof RaftApp<?> app) || app.node().status().await().isLeaderReady();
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
    ledger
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
    (kind == ReadKind.LEASE ? ledger.read(query, Consistency.LEASE) : ledger.read(query))
        .onComplete(done -> completion.done(done.cause()));
  }

  private int randomAccount() {
    return ThreadLocalRandom.current().nextInt(branches * Ledger.ACCOUNTS_PER_BRANCH);
  }

  @Override
  public Executor loadExecutor() {
    return task -> callers.runOnContext(ignored -> task.run());
  }

  @Override
  public long applied() {
    return ledger instanceof RaftApp<?> app ? app.node().status().await().getAppliedIndex() : 0;
  }

  @Override
  public String answer(String command) {
    String[] words = command.split(" ", 2);
    switch (words[0]) {
      case OPEN -> {
        int first = Integer.parseInt(words[1]) * Ledger.ACCOUNTS_PER_BRANCH;
        for (int i = 0; i < Ledger.ACCOUNTS_PER_BRANCH; i += OPENED_PER_WRITE) {
          ledger.apply(new Ledger.Open(first + i, OPENED_PER_WRITE)).await();
        }
        return "";
      }
      case PREPARE -> {
        isHot = Work.valueOf(words[1]) == Work.HOT;
        ledger.apply(new Ledger.ForgetHistory()).await();
        return "";
      }
      case BOOKED -> {
        return booked.toString();
      }
      case TOTAL -> {
        return ledger.read(new Ledger.Total()).await().toString();
      }
      default -> {
        return RaftMember.super.answer(command);
      }
    }
  }
}
