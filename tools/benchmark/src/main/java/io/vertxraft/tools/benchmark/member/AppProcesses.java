package io.vertxraft.tools.benchmark.member;

import io.vertxraft.tools.harness.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Three members of a {@code RaftApp} and its remote clients, each in a process of its own. */
public final class AppProcesses implements AutoCloseable {
  private static final List<String> MEMBERS = List.of("n1", "n2", "n3");
  private static final long ELECTION_SECONDS = 60;

  /** Builds the command line of a process. */
  public interface Command {
    /** Takes its id, the option {@code members} and its data directory. */
    List<String> of(String id, String members, String data);
  }

  private final List<MemberProcess> processes = new ArrayList<>();

  /**
   * Starts the processes, and waits until they run.
   *
   * @param clients the ids of the remote clients
   */
  public void start(Path directory, List<String> clients, Command command)
      throws IOException, InterruptedException {
    Files.createDirectories(directory);
    List<Integer> ports = FreePorts.find(MEMBERS.size());
    String members =
        MEMBERS.stream()
            .map(id -> id + "=127.0.0.1:" + ports.get(MEMBERS.indexOf(id)))
            .collect(Collectors.joining(","));
    for (String id : Stream.concat(MEMBERS.stream(), clients.stream()).toList()) {
      processes.add(
          new MemberProcess(
              command.of(id, members, directory.resolve(id).toString()),
              directory.resolve(id + ".log")));
    }
    for (MemberProcess process : processes) {
      process.awaitStart();
    }
  }

  /** Returns the members, and then the clients. */
  public List<MemberProcess> all() {
    return List.copyOf(processes);
  }

  /** Returns the first remote client. */
  public MemberProcess client() {
    return processes.get(MEMBERS.size());
  }

  /** Waits for a leader, and returns it. */
  public MemberProcess leader() throws InterruptedException {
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

  /** Waits for a leader, and returns the member after it. */
  public MemberProcess follower() throws InterruptedException {
    return processes.get((processes.indexOf(leader()) + 1) % MEMBERS.size());
  }

  @Override
  public void close() {
    processes.forEach(MemberProcess::close);
  }
}
