package io.vertxraft.tools.benchmark.database;

import io.vertxraft.tools.benchmark.load.LoadPlan;
import io.vertxraft.tools.benchmark.load.LoadResult;
import io.vertxraft.tools.benchmark.member.AppProcesses;
import io.vertxraft.tools.benchmark.member.CpuMeter;
import io.vertxraft.tools.benchmark.member.JavaCommand;
import io.vertxraft.tools.benchmark.member.MemberFailure;
import io.vertxraft.tools.benchmark.member.MemberProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Three members of the {@link Ledger} and a remote client, each in a process of its own. */
final class LedgerCluster implements AutoCloseable {
  private static final long SETTLE_MILLIS = 400;

  /**
   * The result of one load.
   *
   * @param cpuMicros per call, in all processes, without the JIT compilers
   */
  record Result(double perSecond, double cpuMicros) {
    static Result of(double perSecond, double cpuMicrosPerSecond) {
      return new Result(perSecond, cpuMicrosPerSecond / perSecond);
    }
  }

  private final AppProcesses processes = new AppProcesses();

  /**
   * Starts the processes, and creates the rows that the works need.
   *
   * @param jars replace this project's libraries, if there are any
   */
  void start(
      Path directory, List<Path> jars, List<String> jvmOptions, int branches, List<Work> works)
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
    if (works.contains(Work.PAGE) || works.contains(Work.SCAN)) {
      processes.leader().ask(LedgerMember.PLACE);
    }
  }

  /** Makes a load from the remote client, or else from the leader's process. */
  Result measure(boolean isRemote, Work work, int clients, long millis)
      throws InterruptedException {
    MemberProcess caller = isRemote ? processes.client() : processes.leader();
    caller.ask(LedgerMember.PREPARE + " " + work);
    if (work == Work.IDLE) {
      TimeUnit.MILLISECONDS.sleep(SETTLE_MILLIS);
      CpuMeter cpu = startCpuMeter();
      TimeUnit.MILLISECONDS.sleep(millis);
      return Result.of(1, cpu.microsPerSecond());
    }
    LoadPlan plan = new LoadPlan(work.operation, 0, clients, 0, SETTLE_MILLIS, millis);
    caller.startLoad(plan);
    caller.awaitOpened(plan);
    CpuMeter cpu = startCpuMeter();
    caller.awaitClosed(plan);
    double cpuMicrosPerSecond = cpu.microsPerSecond();
    LoadResult result = caller.awaitResult();
    if (!result.firstFailure().isEmpty()) {
      throw new MemberFailure("a call has failed: " + result.firstFailure());
    }
    return Result.of(result.perSecond(), cpuMicrosPerSecond);
  }

  private CpuMeter startCpuMeter() {
    return new CpuMeter(processes.all().stream().map(MemberProcess::handle).toList());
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
