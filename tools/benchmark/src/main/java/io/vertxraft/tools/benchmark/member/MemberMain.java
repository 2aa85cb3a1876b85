package io.vertxraft.tools.benchmark.member;

import static io.vertxraft.tools.benchmark.member.Words.ACKNOWLEDGED;
import static io.vertxraft.tools.benchmark.member.Words.CLOSED;
import static io.vertxraft.tools.benchmark.member.Words.COLLECT;
import static io.vertxraft.tools.benchmark.member.Words.LEADER;
import static io.vertxraft.tools.benchmark.member.Words.LOAD;
import static io.vertxraft.tools.benchmark.member.Words.MARK;
import static io.vertxraft.tools.benchmark.member.Words.OPENED;
import static io.vertxraft.tools.benchmark.member.Words.PROBE;
import static io.vertxraft.tools.benchmark.member.Words.RESULT;
import static io.vertxraft.tools.benchmark.member.Words.STARTED;
import static io.vertxraft.tools.benchmark.member.Words.TROUBLE;
import static io.vertxraft.tools.benchmark.member.Words.USAGE;

import io.vertxraft.tools.benchmark.load.LoadPlan;
import io.vertxraft.tools.benchmark.load.LoadResult;
import io.vertxraft.tools.benchmark.load.Loads;
import io.vertxraft.tools.benchmark.peer.Library;
import io.vertxraft.tools.benchmark.peer.MemberSetup;
import io.vertxraft.tools.benchmark.peer.RaftMember;
import io.vertxraft.tools.benchmark.peer.SnapshotPlan;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A process with one or more members. It reads commands from standard input and exits when that
 * closes, so that it is never orphaned. Replies start with {@link Words#MARK}, because libraries
 * also print to standard output.
 */
public final class MemberMain {
  /** Starts the members of a process. */
  @FunctionalInterface
  public interface Start {
    /** Adds each member as soon as it must be closed. */
    void addTo(List<RaftMember> members) throws Exception;
  }

  private final PrintStream answers;
  private final List<RaftMember> members = new ArrayList<>();
  private final Probe probe = new Probe(members);

  private MemberMain(PrintStream answers) {
    this.answers = answers;
  }

  /**
   * Arguments: library, ports, places to start members of here, directory, groups, synced, ports to
   * bind, snapshot plan.
   */
  public static void main(String[] arguments) throws Exception {
    serve(members -> start(arguments, members));
  }

  /** Starts members, answers commands for them, and then ends the process. */
  public static void serve(Start start) {
    PrintStream answers = System.out;
    System.setOut(System.err);
    MemberMain main = new MemberMain(answers);
    try {
      start.addTo(main.members);
      main.answer(STARTED, "");
      main.answerCommands();
    } catch (Exception | LinkageError trouble) {
      trouble.printStackTrace();
      main.answer(TROUBLE, trouble.toString().replaceAll("\\s+", " "));
    }
    main.members.forEach(RaftMember::close);
    Runtime.getRuntime().halt(0);
  }

  private static void start(String[] arguments, List<RaftMember> members) throws Exception {
    Library library = Library.of(arguments[0]).orElseThrow();
    List<Integer> ports = numbers(arguments[1]);
    int groups = Integer.parseInt(arguments[4]);
    boolean synced = Boolean.parseBoolean(arguments[5]);
    List<Integer> listenPorts = numbers(arguments[6]);
    SnapshotPlan snapshots = SnapshotPlan.decode(arguments[7]);
    for (int self : numbers(arguments[2])) {
      Path directory = Path.of(arguments[3], "member-" + (self + 1));
      Files.createDirectories(directory);
      members.addAll(
          library.start(
              new MemberSetup(
                  self, ports, directory, groups, synced, listenPorts.get(self), snapshots)));
    }
    for (RaftMember member : members) {
      member.awaitRunning();
    }
  }

  private static List<Integer> numbers(String list) {
    return Arrays.stream(list.split(",", -1)).map(Integer::parseInt).toList();
  }

  private void answerCommands() throws IOException {
    BufferedReader orders =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = orders.readLine(); line != null; line = orders.readLine()) {
      String[] words = line.split(" ", 2);
      switch (words[0]) {
        case LEADER -> answer(LEADER, Integer.toString(leaders().size()));
        case USAGE -> answer(USAGE, usage().encode());
        case COLLECT -> {
          System.gc();
          answer(COLLECT, "");
        }
        case Words.LOG_BYTES ->
            answer(Words.LOG_BYTES, Double.toString(members.get(0).logBytesPerCommand()));
        case LOAD -> load(leaders(), LoadPlan.decode(words[1]));
        case PROBE -> probe.start(words[1], number -> answer(ACKNOWLEDGED, number));
        default -> answer(words[0], members.get(0).answer(line));
      }
    }
  }

  private List<RaftMember> leaders() {
    return members.stream().filter(RaftMember::isLeader).toList();
  }

  private Usage usage() {
    return Usage.now(members);
  }

  private void load(List<RaftMember> leaders, LoadPlan plan) {
    Thread thread = new Thread(() -> run(leaders, plan), "load");
    thread.setDaemon(true);
    thread.start();
  }

  private void run(List<RaftMember> leaders, LoadPlan plan) {
    try {
      if (leaders.isEmpty()) {
        throw new IllegalStateException("this process no longer has a leader");
      }
      LoadResult result =
          Loads.run(leaders, plan, () -> answer(OPENED, ""), () -> answer(CLOSED, ""));
      answer(RESULT, result.encode());
    } catch (InterruptedException | RuntimeException trouble) {
      trouble.printStackTrace();
      answer(TROUBLE, trouble.toString().replaceAll("\\s+", " "));
    }
  }

  private synchronized void answer(String word, String rest) {
    answers.println(MARK + word + " " + rest);
    answers.flush();
  }
}
