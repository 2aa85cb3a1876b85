package io.vertxraft.examples.benchmark.database;

import io.vertxraft.examples.benchmark.load.LoadPlan;
import io.vertxraft.examples.benchmark.load.LoadResult;
import io.vertxraft.examples.benchmark.member.JavaCommand;
import io.vertxraft.examples.benchmark.member.MemberFailure;
import io.vertxraft.examples.benchmark.member.MemberProcess;
import io.vertxraft.examples.benchmark.member.Usage;
import io.vertxraft.examples.harness.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Three members of the {@link Ledger} and a remote client, each in a process of its own. */
final class LedgerCluster implements AutoCloseable {
  private static final List<String> MEMBERS = List.of("n1", "n2", "n3");
  private static final long SETTLE_MILLIS = 400;
  private static final long ELECTION_SECONDS = 60;

  /**
   * The result of one load.
   *
   * @param cpuMicros per call, in all processes, without the JIT compilers
   */
  record Result(double perSecond, double cpuMicros) {}

  /** The members, and last the client. */
  private final List<MemberProcess> processes = new ArrayList<>();

  /**
   * Starts the processes, and opens the accounts.
   *
   * @param jars replace this project's libraries, if there are any
   */
  void start(Path directory, List<Path> jars, List<String> jvmOptions, int branches)
      throws IOException, InterruptedException {
    Files.createDirectories(directory);
    List<Integer> ports = FreePorts.find(MEMBERS.size());
    String members =
        MEMBERS.stream()
            .map(id -> id + "=127.0.0.1:" + ports.get(MEMBERS.indexOf(id)))
            .collect(Collectors.joining(","));
    List<String> ids = new ArrayList<>(MEMBERS);
    ids.add(LedgerMember.CLIENT);
    for (String id : ids) {
      List<String> arguments =
          List.of(id, members, directory.resolve(id).toString(), Integer.toString(branches));
      processes.add(
          new MemberProcess(
              JavaCommand.of(
                  List.of("ours", "app"), jars, jvmOptions, LedgerMember.class, arguments),
              directory.resolve(id + ".log")));
    }
    for (MemberProcess process : processes) {
      process.awaitStart();
    }
    for (int branch = 0; branch < branches; branch++) {
      leader().ask(LedgerMember.OPEN + " " + branch);
    }
  }

  private MemberProcess client() {
    return processes.get(MEMBERS.size());
  }

  private MemberProcess leader() throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(ELECTION_SECONDS);
    while (System.nanoTime() - end < 0) {
      for (MemberProcess member : processes.subList(0, MEMBERS.size())) {
        if (member.leaders() > 0) {
          return member;
        }
      }
      TimeUnit.MILLISECONDS.sleep(100);
    }
    throw new MemberFailure("no leader within " + ELECTION_SECONDS + " s");
  }

  /** Makes a load from the remote client, or else from the leader's process. */
  Result measure(boolean isRemote, Work work, int clients, long millis)
      throws InterruptedException {
    MemberProcess caller = isRemote ? client() : leader();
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
    processes.forEach(MemberProcess::askUsage);
    long nanos = 0;
    for (MemberProcess process : processes) {
      Usage usage = process.awaitUsage();
      nanos += usage.cpuNanos() - usage.compilerNanos();
    }
    return nanos;
  }

  /** Returns the live heap of the leader, without the history. */
  long heapBytes() throws InterruptedException {
    MemberProcess leader = leader();
    leader.ask(LedgerMember.PREPARE + " " + Work.READ);
    leader.collect();
    return leader.usage().heapBytes();
  }

  /** Fails unless the branches hold exactly the acknowledged amounts. */
  void verify() throws InterruptedException {
    long booked = 0;
    for (MemberProcess process : processes) {
      booked += Long.parseLong(process.ask(LedgerMember.BOOKED));
    }
    long total = Long.parseLong(client().ask(LedgerMember.TOTAL));
    if (total != booked) {
      throw new MemberFailure("the branches hold " + total + ", but " + booked + " was booked");
    }
  }

  @Override
  public void close() {
    processes.forEach(MemberProcess::close);
  }
}
