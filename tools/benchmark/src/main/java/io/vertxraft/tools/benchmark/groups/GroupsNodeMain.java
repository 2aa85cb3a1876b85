package io.vertxraft.tools.benchmark.groups;

import io.vertxraft.tools.benchmark.load.LoadPlan;
import io.vertxraft.tools.benchmark.load.LoadResult;
import io.vertxraft.tools.benchmark.load.Loads;
import io.vertxraft.tools.benchmark.member.Words;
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
import java.util.Arrays;
import java.util.List;

/**
 * A process with one replica of every group. It reads commands from standard input and exits when
 * that closes, so that it is never orphaned.
 */
public final class GroupsNodeMain {
  static final String REPLICAS = "replicas";
  static final String MILESTONE = "milestone";
  static final String CALL = "call";
  static final String SNAPSHOTS = "snapshots";

  private final PrintStream answers = System.out;

  private interface Task {
    void run() throws Exception;
  }

  private GroupsNodeMain() {}

  /**
   * Arguments: library, ports, the index of this node, directory, groups, snapshot plan, whether
   * this is the first start.
   */
  public static void main(String[] arguments) {
    GroupsNodeMain main = new GroupsNodeMain();
    System.setOut(System.err);
    main.reporting(() -> main.serve(open(arguments)));
    Runtime.getRuntime().halt(0);
  }

  private static GroupsNode open(String[] arguments) throws IOException {
    List<Integer> ports =
        Arrays.stream(arguments[1].split(",", -1)).map(Integer::parseInt).toList();
    MemberSetup setup =
        new MemberSetup(
            Integer.parseInt(arguments[2]),
            ports,
            Files.createDirectories(Path.of(arguments[3])),
            Integer.parseInt(arguments[4]),
            true,
            ports.get(Integer.parseInt(arguments[2])),
            SnapshotPlan.decode(arguments[5]));
    // Only the chosen library is on the class path, so the other class must not be loaded.
    return arguments[0].equals(Library.JRAFT.key())
        ? JraftGroups.open(setup)
        : HostGroups.open(setup, Boolean.parseBoolean(arguments[6]));
  }

  private void serve(GroupsNode node) throws IOException {
    inBackground(node::startGroups);
    BufferedReader orders =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = orders.readLine(); line != null; line = orders.readLine()) {
      String[] words = line.split(" ", 2);
      switch (words[0]) {
        case Words.LEADER -> answer(Words.LEADER, Integer.toString(node.leaders()));
        case REPLICAS -> answer(REPLICAS, ReplicaState.encode(node.replicas()));
        case MILESTONE ->
            answer(MILESTONE, Long.toString(node.reached(Milestone.valueOf(words[1]))));
        case CALL -> {
          node.call();
          answer(CALL, "");
        }
        case SNAPSHOTS ->
            answer(
                SNAPSHOTS,
                Long.toString(node.leading().stream().mapToLong(RaftMember::snapshots).sum()));
        case Words.USAGE -> answer(Words.USAGE, Resources.now(node).encode());
        case Words.COLLECT -> {
          System.gc();
          answer(Words.COLLECT, "");
        }
        case Words.LOAD -> inBackground(() -> load(node, LoadPlan.decode(words[1])));
        default -> throw new IllegalArgumentException("unknown command: " + line);
      }
    }
  }

  private void load(GroupsNode node, LoadPlan plan) throws InterruptedException {
    LoadResult result =
        Loads.run(
            node.leading(), plan, () -> answer(Words.OPENED, ""), () -> answer(Words.CLOSED, ""));
    answer(Words.RESULT, result.encode());
  }

  private void inBackground(Task task) {
    Thread thread = new Thread(() -> reporting(task), "benchmark task");
    thread.setDaemon(true);
    thread.start();
  }

  private void reporting(Task task) {
    try {
      task.run();
    } catch (Exception | LinkageError | OutOfMemoryError trouble) {
      trouble.printStackTrace();
      answer(Words.TROUBLE, trouble.toString().replaceAll("\\s+", " "));
    }
  }

  private synchronized void answer(String word, String rest) {
    answers.println(Words.MARK + word + " " + rest);
    answers.flush();
  }
}
