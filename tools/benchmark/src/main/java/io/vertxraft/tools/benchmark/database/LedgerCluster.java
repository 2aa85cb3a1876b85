package io.vertxraft.tools.benchmark.database;

import io.vertxraft.tools.benchmark.load.LoadPlan;
import io.vertxraft.tools.benchmark.load.LoadResult;
import io.vertxraft.tools.benchmark.member.AppProcesses;
import io.vertxraft.tools.benchmark.member.JavaCommand;
import io.vertxraft.tools.benchmark.member.MemberFailure;
import io.vertxraft.tools.benchmark.member.MemberProcess;
import io.vertxraft.tools.benchmark.member.Usage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Three members of the {@link Ledger} and a remote client, each in a process of its own. */
final class LedgerCluster implements AutoCloseable {
  private static final long SETTLE_MILLIS = 400;

  /**
   * The result of one load.
   *
   * @param cpuMicros per call, in all processes, without the JIT compilers
   */
  record Result(double perSecond, double cpuMicros) {}

  private final AppProcesses processes = new AppProcesses();

  /**
   * Starts the processes, and opens the accounts.
   *
   * @param jars replace this project's libraries, if there are any
   */
  void start(Path directory, List<Path> jars, List<String> jvmOptions, int branches)
      throws IOException, InterruptedException {
    processes.start(
        directory,
        List.of(ModelProcess.CLIENT),
        (id, members, data) ->
            JavaCommand.of(
                List.of("ours", "app"),
                jars,
                jvmOptions,
                LedgerMember.class,
                List.of(id, members, data, Integer.toString(branches))));
    for (int branch = 0; branch < branches; branch++) {
      processes.leader().ask(LedgerMember.OPEN + " " + branch);
    }
  }

  /** Makes a load from the remote client, or else from the leader's process. */
  Result measure(boolean isRemote, Work work, int clients, long millis)
      throws InterruptedException {
    MemberProcess caller = isRemote ? processes.client() : processes.leader();
    caller.ask(LedgerMember.PREPARE + " " + work);
    LoadPlan plan = new LoadPlan(work.operation, 0, clients, 0, SETTLE_MILLIS, millis);
    caller.startLoad(plan);
    caller.awaitOpened(plan);
    long openedAt = System.nanoTime();
    long cpuBefore = cpuNanos();
    caller.awaitClosed(plan);
    long closedAt = System.nanoTime();
    double cores = (cpuNanos() - cpuBefore) / (double) (closedAt - openedAt);
    LoadResult result = caller.awaitResult();
    if (!result.firstFailure().isEmpty()) {
      throw new MemberFailure("a call has failed: " + result.firstFailure());
    }
    return new Result(result.perSecond(), cores * 1e6 / result.perSecond());
  }

  private long cpuNanos() throws InterruptedException {
    processes.all().forEach(MemberProcess::askUsage);
    long nanos = 0;
    for (MemberProcess process : processes.all()) {
      Usage usage = process.awaitUsage();
      nanos += usage.cpuNanos() - usage.compilerNanos();
    }
    return nanos;
  }

  /** Returns the live heap of the leader, without the history. */
  long heapBytes() throws InterruptedException {
    MemberProcess leader = processes.leader();
    leader.ask(LedgerMember.PREPARE + " " + Work.READ);
    leader.collect();
    return leader.usage().heapBytes();
  }

  /** Fails unless the branches hold exactly the acknowledged amounts. */
  void verify() throws InterruptedException {
    long booked = 0;
    for (MemberProcess process : processes.all()) {
      booked += Long.parseLong(process.ask(LedgerMember.BOOKED));
    }
    long total = Long.parseLong(processes.client().ask(LedgerMember.TOTAL));
    if (total != booked) {
      throw new MemberFailure("the branches hold " + total + ", but " + booked + " was booked");
    }
  }

  @Override
  public void close() {
    processes.close();
  }
}
