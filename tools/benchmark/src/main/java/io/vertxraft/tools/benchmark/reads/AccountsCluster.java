package io.vertxraft.tools.benchmark.reads;

import io.vertxraft.tools.benchmark.member.AppProcesses;
import io.vertxraft.tools.benchmark.member.JavaCommand;
import io.vertxraft.tools.benchmark.member.MemberProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Three members of the {@link Accounts}, each in a process of its own. */
final class AccountsCluster implements AutoCloseable {
  private static final int OPENED_PER_WRITE = 5_000;

  private final AppProcesses processes = new AppProcesses();

  /** Starts the processes, and opens the accounts. */
  void start(Path directory, List<String> jvmOptions, int rows, boolean hasThreadSafeQueries)
      throws IOException, InterruptedException {
    String declaration = Boolean.toString(hasThreadSafeQueries);
    processes.start(
        directory,
        List.of(),
        (id, members, data) ->
            JavaCommand.of(
                List.of("ours", "app"),
                List.of(),
                jvmOptions,
                AccountsMember.class,
                List.of(id, members, data, Integer.toString(rows), declaration)));
    MemberProcess leader = processes.leader();
    for (int from = 0; from < rows; from += OPENED_PER_WRITE) {
      leader.ask(AccountsMember.OPEN + " " + from + " " + Math.min(rows, from + OPENED_PER_WRITE));
    }
    // A bounded read could otherwise miss the last rows.
    measure(Read.FOLLOWER, 1);
  }

  /** Returns the reads per second. */
  double measure(Read read, long millis) throws InterruptedException {
    MemberProcess caller = read.isOnLeader ? processes.leader() : processes.follower();
    return Double.parseDouble(caller.ask(Reader.MEASURE + " " + millis + " " + read));
  }

  @Override
  public void close() {
    processes.close();
  }
}
