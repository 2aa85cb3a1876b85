package io.vertxraft.cli.impl.storage;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.cli.impl.output.Progress;
import io.vertxraft.cli.impl.output.StandardStreams;
import io.vertxraft.impl.backup.RestoreClock;
import io.vertxraft.impl.text.Words;
import io.vertxraft.leveldb.SnapshotArchive;
import io.vertxraft.leveldb.SnapshotImport;
import io.vertxraft.leveldb.StorageEngine;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StorageException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Initializes a member of a new group from an exported snapshot. */
@Command(
    name = "import",
    description = {
      "Initializes an empty directory from an exported snapshot, as a member of a new group.",
      "Run it for each member with the same FILE, cluster, group and members. Then start them.",
      "Use a new cluster id, so that members of the old group cannot connect."
    },
    mixinStandardHelpOptions = true)
public class SnapshotImportCommand implements Callable<Integer> {
  @Parameters(index = "0", paramLabel = "FILE", description = "A backup or an exported snapshot.")
  private Path archive;

  @Parameters(
      index = "1",
      paramLabel = "DIR",
      description =
          "The new member's storage directory, which must be absent, or empty except for lost+found.")
  private Path directory;

  @Option(
      names = "--cluster-id",
      required = true,
      paramLabel = "ID",
      description = "The new cluster.")
  private String clusterId;

  @Option(
      names = "--group-id",
      paramLabel = "ID",
      description = "The new group (default: the id in FILE).")
  private String groupId;

  @Option(names = "--node-id", required = true, paramLabel = "ID", description = "The new member.")
  private String nodeId;

  @Option(
      names = "--member",
      required = true,
      split = "[,\\s]+",
      splitSynopsisLabel = ",",
      paramLabel = "ID",
      description = {"All members of the new group, including this one; repeatable."})
  private List<String> members;

  @Option(names = "--json", description = "Print JSON.")
  private boolean json;

  @Option(
      names = {"-y", "--yes"},
      description = "Continue without asking if this machine's clock does not fit the backup.")
  private boolean yes;

  @Mixin private EngineOption engine;

  @Spec private CommandSpec spec;

  SnapshotImportCommand() {}

  /**
   * The checked arguments.
   *
   * @param groupId null for the id in the archive
   */
  record Request(
      Path archive,
      Path directory,
      String clusterId,
      String groupId,
      String nodeId,
      Set<String> members,
      StorageEngine engine,
      boolean json) {}

  /** Checks the source's cluster id before anything is written. */
  void checkSource(String sourceClusterId, Request request) {}

  /**
   * Reports a clock that does not fit the backup, and returns whether to continue. Without a
   * terminal, only a clock that is evidently wrong needs confirmation.
   */
  final boolean isConfirmed(RestoreClock clock, PrintWriter err) throws IOException {
    String warning = clock.warning();
    if (warning == null) {
      return true;
    }
    err.println("raftctl: warning: " + warning);
    StandardStreams streams = StandardStreams.of(spec);
    boolean isConfirmed = yes || clock.error() == null;
    if (!yes && streams.isInteractive()) {
      err.print(format("The first term would be about %d. Continue? [y/N] ", clock.firstTerm()));
      err.flush();
      isConfirmed = streams.readYes();
    }
    if (!isConfirmed) {
      err.println("raftctl: cancelled; nothing was changed. To accept this clock, add --yes");
    }
    err.flush();
    return isConfirmed;
  }

  /** Describes the backup's age, which an operator can compare with the real one. */
  static String age(RestoreClock clock) {
    return clock.ageMs() < 0
        ? format("The backup is %s ahead of this machine's clock", Words.duration(-clock.ageMs()))
        : format("The backup is %s old by this machine's clock", Words.duration(clock.ageMs()));
  }

  /** Initializes the directory, prints the result, and returns the exit code. */
  int initialize(Request request, PrintWriter out, PrintWriter err) throws IOException {
    Progress progress = new Progress(err);
    SnapshotManifest source = progress.whileReading(() -> SnapshotArchive.verify(archive));
    checkSource(source.clusterId(), request);
    RestoreClock clock = RestoreClock.of(source);
    if (!isConfirmed(clock, err)) {
      return ExitCodes.REFUSED;
    }
    GroupIdentity owner =
        new GroupIdentity(clusterId, groupId == null ? source.groupId() : groupId, nodeId);
    SnapshotManifest manifest =
        progress.whileReading(
            () -> SnapshotImport.run(archive, directory, owner, request.members(), engine.value()));
    out.println(
        json
            ? SnapshotDirectoryCommand.json(manifest)
                .put("nodeId", nodeId)
                .put("directory", directory.toString())
                .put("backupAgeMs", clock.ageMs())
                .put("firstTerm", manifest.term())
                .encodePrettily()
            : format(
                "initialized %s from the snapshot at index %d, term %d: %d bytes in"
                    + " %d files, members %s; the log continues after index %d",
                owner,
                manifest.lastIndex() - manifest.skippedIndexes(),
                manifest.lastTerm(),
                manifest.bytes(),
                manifest.files().size(),
                manifest.configuration(),
                manifest.lastIndex()));
    if (!json) {
      out.println(format("%s, and the first term is %d.", age(clock), manifest.term()));
      out.printf(
          Locale.ROOT,
          "Import the same file for every member. Then start them with --cluster-id %s. They"
              + " need no bootstrap request.%n",
          clusterId);
    }
    if (!owner.groupId().equals(source.groupId())) {
      err.println(
          format(
              "raftctl: warning: the file holds only group '%s', which is now named '%s'",
              source.groupId(), owner.groupId()));
    }
    return ExitCodes.OK;
  }

  @Override
  public final Integer call() throws IOException {
    if (!Files.isRegularFile(archive)) {
      throw new ParameterException(
          spec.commandLine(),
          format(
              "'%s' is not a file: specify a file written by 'raftctl backup' or 'raftctl snapshot export'",
              archive));
    }
    requireId("--cluster-id", clusterId);
    if (groupId != null) {
      requireId("--group-id", groupId);
    }
    requireId("--node-id", nodeId);
    members.forEach(member -> requireId("--member", member));
    // A duplicate suggests that a member was omitted, which would silently create a smaller group.
    Set<String> voters = new TreeSet<>();
    for (String member : members) {
      if (!voters.add(member)) {
        throw new ParameterException(
            spec.commandLine(),
            format("--member names '%s' twice: give every member of the new group once", member));
      }
    }
    PrintWriter out = spec.commandLine().getOut();
    try {
      int code =
          initialize(
              new Request(
                  archive, directory, clusterId, groupId, nodeId, voters, engine.value(), json),
              out,
              spec.commandLine().getErr());
      if (code == ExitCodes.OK && !json) {
        out.println(
            format(
                "With TLS, certificates of other node ids, or restricted to another cluster id, do"
                    + " not fit: issue new ones with 'raftctl certs NEW_DIR --members %s'.",
                String.join(",", voters)));
        out.println(CopyAdvice.text(null));
      }
      return code;
    } catch (StorageException e) {
      return DirectoryCommand.reportCorruption(e, json, out);
    } finally {
      out.flush();
    }
  }

  private void requireId(String option, String id) {
    try {
      GroupIdentity.requireId(option, id);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
  }
}
