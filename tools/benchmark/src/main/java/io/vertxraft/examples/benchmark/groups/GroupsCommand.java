package io.vertxraft.examples.benchmark.groups;

import io.vertxraft.examples.benchmark.member.Directories;
import io.vertxraft.examples.benchmark.member.MemberFailure;
import io.vertxraft.examples.benchmark.peer.Library;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command that measures many groups per process. */
@Command(
    name = "groups",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Measures many Raft groups on three processes: the first start, idle cost, throughput,",
      "a pause and a crash. Each library and number of groups gets a fresh cluster."
    })
public final class GroupsCommand implements Callable<Integer> {
  @Option(
      names = "--peers",
      split = ",",
      defaultValue = "ours,jraft",
      paramLabel = "NAME",
      description = "Libraries to measure (${DEFAULT-VALUE}).")
  private List<String> peers;

  @Option(
      names = "--groups",
      split = ",",
      defaultValue = "1,64,1000,10000",
      paramLabel = "COUNT",
      description = "Numbers of groups (${DEFAULT-VALUE}).")
  private List<Integer> groups;

  @Option(
      names = "--peer-groups-max",
      defaultValue = "1000",
      paramLabel = "COUNT",
      description = "The most groups with which SOFAJRaft is measured (${DEFAULT-VALUE}).")
  private int peerGroupsMax;

  @Option(
      names = "--busy",
      split = ",",
      defaultValue = "1,64",
      paramLabel = "COUNT",
      description =
          "Those of --groups whose throughput is measured; 0 for none (${DEFAULT-VALUE}).")
  private List<Integer> busy;

  @Option(
      names = "--in-flight",
      defaultValue = "512",
      paramLabel = "COUNT",
      description = "Commands of 128 B in flight in all groups together (${DEFAULT-VALUE}).")
  private int inFlight;

  @Option(
      names = "--limit",
      defaultValue = "60",
      paramLabel = "SECONDS",
      description = "The longest wait for leaders, and for their balance (${DEFAULT-VALUE}).")
  private int limitSeconds;

  @Option(
      names = "--settle",
      defaultValue = "3",
      paramLabel = "SECONDS",
      description = "Rest before the idle measurement and after the load (${DEFAULT-VALUE}).")
  private int settleSeconds;

  @Option(
      names = "--seconds",
      defaultValue = "4",
      paramLabel = "SECONDS",
      description = "Length of the idle and throughput measurements (${DEFAULT-VALUE}).")
  private int seconds;

  @Option(
      names = "--warm-up",
      defaultValue = "15",
      paramLabel = "SECONDS",
      description = "Load before the throughput is measured (${DEFAULT-VALUE}).")
  private int warmUpSeconds;

  @Option(
      names = "--heap",
      defaultValue = "1024",
      paramLabel = "MIB",
      description = "Heap of each JVM (${DEFAULT-VALUE}).")
  private int heapMib;

  @Option(
      names = "--jvm-option",
      paramLabel = "OPTION",
      description = "A further option for each JVM; may be repeated.")
  private List<String> moreOptions = new ArrayList<>();

  @Option(
      names = "--dir",
      paramLabel = "DIR",
      description = "A directory on the disk to measure; by default the temporary directory.")
  private Path directory = Path.of(System.getProperty("java.io.tmpdir"));

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InterruptedException {
    GroupsPlan plan = plan();
    GroupsTable table = new GroupsTable();
    boolean isComplete = true;
    for (int count : plan.groups()) {
      for (Library library : plan.peers()) {
        if (plan.includes(library, count)) {
          isComplete &= measure(plan, library, count, table.add(library, count));
        }
      }
    }
    PrintWriter out = spec.commandLine().getOut();
    out.print(table.markdown());
    out.flush();
    return isComplete ? 0 : 1;
  }

  /** Returns false after a failure. The logs are kept unless every figure was measured. */
  private boolean measure(GroupsPlan plan, Library library, int count, GroupsTable.Column figures)
      throws IOException, InterruptedException {
    PrintWriter progress = spec.commandLine().getErr();
    progress.println("measuring " + figures.title());
    Path logs = Files.createTempDirectory(directory, "raft-bench-groups-");
    Path data = Files.createDirectory(logs.resolve("data"));
    try (GroupsRun run = new GroupsRun(plan, library, count, figures)) {
      if (!run.measure(data, logs)) {
        progress.println("some groups had no leader after --limit seconds; logs are in " + logs);
        return true;
      }
    } catch (MemberFailure failure) {
      progress.println(figures.title() + " failed: " + failure.getMessage());
      return false;
    } finally {
      Directories.delete(data);
    }
    Directories.delete(logs);
    return true;
  }

  private GroupsPlan plan() {
    List<Library> libraries = peers.stream().distinct().map(this::library).toList();
    groups.forEach(count -> within("--groups", count, 1, 100_000));
    busy.forEach(count -> within("--busy", count, 0, 512));
    within("--peer-groups-max", peerGroupsMax, 0, 100_000);
    within("--in-flight", inFlight, 1, 1 << 16);
    within("--limit", limitSeconds, 1, 3_600);
    within("--settle", settleSeconds, 0, 3_600);
    within("--seconds", seconds, 1, 3_600);
    within("--warm-up", warmUpSeconds, 0, 3_600);
    within("--heap", heapMib, 64, 1 << 20);
    if (!Files.isDirectory(directory)) {
      throw wrong("--dir is " + directory + ", which is not a directory: create it first");
    }
    List<String> jvmOptions =
        new ArrayList<>(List.of("-Xms" + heapMib + "m", "-Xmx" + heapMib + "m"));
    jvmOptions.addAll(moreOptions);
    return new GroupsPlan(
        libraries,
        groups.stream().distinct().toList(),
        peerGroupsMax,
        busy,
        inFlight,
        limitSeconds,
        settleSeconds,
        seconds,
        warmUpSeconds,
        jvmOptions);
  }

  private Library library(String peer) {
    return Library.of(peer)
        .filter(library -> library == Library.OURS || library == Library.JRAFT)
        .orElseThrow(() -> wrong("--peers names " + peer + "; expected ours or jraft"));
  }

  private void within(String option, int value, int least, int most) {
    if (value < least || value > most) {
      throw wrong(option + " must be " + least + " to " + most + ", not " + value);
    }
  }

  private ParameterException wrong(String message) {
    return new ParameterException(spec.commandLine(), message);
  }
}
