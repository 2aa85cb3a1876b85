package io.vertxraft.tools.benchmark.app;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertxraft.Bootstrap;
import io.vertxraft.LogRecord;
import io.vertxraft.Member;
import io.vertxraft.RaftRole;
import io.vertxraft.RaftStatus;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.tools.benchmark.peer.Completion;
import io.vertxraft.tools.benchmark.peer.MemberSetup;
import io.vertxraft.tools.benchmark.peer.RaftMember;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;

/** A member of the bank as a {@link RaftApp}, which is called on its own event loop. */
public abstract class BankPeer implements RaftMember {
  private static final int ACCOUNTS = 10_000;
  private static final int OPENED_PER_WRITE = 1_000;
  private static final int SLOW_MICROS = 100;
  private static final int SAMPLED_ENTRIES = 500;

  /** Every member runs the handlers. */
  public static final class Managed extends BankPeer {
    /** Starts the member. Blocks. */
    public Managed(MemberSetup setup) {
      super(setup, Bank.MANAGED);
    }
  }

  /** Only the leader runs the handlers. */
  public static final class Transactional extends BankPeer {
    /** Starts the member. Blocks. */
    public Transactional(MemberSetup setup) {
      super(setup, Bank.TRANSACTIONAL);
    }
  }

  private final RaftApp<?> app;
  private final boolean opensAccounts;
  private volatile Context context;

  private BankPeer(MemberSetup setup, Bank bank) {
    RaftAppOptions options = new RaftAppOptions().setData(setup.directory().toString());
    options
        .getRaft()
        .setNodeId("n" + setup.self())
        .setBootstrap(Bootstrap.AUTO)
        .setElectionTimeoutMs(MemberSetup.ELECTION_TIMEOUT_MS);
    for (int place = 0; place < setup.ports().size(); place++) {
      options
          .getRaft()
          .addMember(new Member("n" + place, MemberSetup.HOST, setup.ports().get(place)));
    }
    app = new RaftApp<>(bank.model(), options);
    opensAccounts = setup.self() == 0;
    Vertx.vertx(new VertxOptions().setPreferNativeTransport(true))
        .deployVerticle(
            (Context own) -> {
              context = own;
              return app.deploy(own);
            })
        .await();
  }

  @Override
  public void awaitRunning() {
    for (int from = 0; opensAccounts && from < ACCOUNTS; from += OPENED_PER_WRITE) {
      app.apply(new Bank.Open(from, from + OPENED_PER_WRITE)).await();
    }
  }

  private RaftStatus status() {
    return app.node().status().await();
  }

  @Override
  public boolean isLeader() {
    RaftStatus status = status();
    return status.getRole() == RaftRole.LEADER && status.isLeaderReady();
  }

  private static String anyAccount() {
    return Bank.id(ThreadLocalRandom.current().nextInt(ACCOUNTS));
  }

  @Override
  public void apply(byte[] command, Completion completion) {
    app.apply(new Bank.Deposit(anyAccount()))
        .onComplete((balance, failure) -> completion.done(failure));
  }

  @Override
  public void applySlow(Completion completion) {
    app.apply(new Bank.SlowDeposit(anyAccount(), SLOW_MICROS))
        .onComplete((balance, failure) -> completion.done(failure));
  }

  @Override
  public Executor loadExecutor() {
    return task -> context.runOnContext(ignored -> task.run());
  }

  /** Counts all entries, because a count of commands would begin again at each start. */
  @Override
  public long applied() {
    return status().getAppliedIndex();
  }

  @Override
  public double logBytesPerCommand() {
    RaftStatus status = status();
    long from = Math.max(status.getFirstIndex(), status.getLastIndex() - SAMPLED_ENTRIES);
    List<LogRecord> entries = app.node().readLog(from, SAMPLED_ENTRIES, Integer.MAX_VALUE).await();
    return (double) entries.stream().mapToLong(LogRecord::bytes).sum()
        / entries.stream().mapToLong(entry -> entry.commands().size()).sum();
  }
}
