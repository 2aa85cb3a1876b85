package io.vertxraft.cli.impl.storage;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.cli.impl.RowFilterOptions;
import io.vertxraft.cli.impl.output.FailureText;
import io.vertxraft.cli.impl.output.PlainText;
import io.vertxraft.cli.impl.output.StandardStreams;
import io.vertxraft.impl.layers.ReadFailure;
import io.vertxraft.impl.rows.RowFiles;
import io.vertxraft.impl.rows.RowFilter;
import io.vertxraft.impl.rows.RowIndex;
import io.vertxraft.spi.StorageException;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints the rows of a row state, without the application's classes. */
@Command(
    name = "rows",
    description = {
      "Prints the rows of a transactional or managed RaftModel as JSON lines in UTF-8.",
      "Each line has a container, a key and a value; the row of a StateValue has no key. Pending"
          + " timers are the container raft.timers.",
      "Fails if the log of DIR has commands after its newest snapshot, unless --index is set.",
      "Verifies the checksums first. Exit code: 1 if the snapshot or backup is corrupt."
    },
    mixinStandardHelpOptions = true)
public final class SnapshotRowsCommand implements Callable<Integer> {
  private static final int BUFFER_BYTES = 64 * 1024;

  @Parameters(
      paramLabel = "DIR|FILE",
      description = "The storage directory of a stopped member, or a backup of a group or cluster.")
  private Path source;

  @Option(
      names = "--group",
      paramLabel = "ID",
      description = "The group; optional if there is only one.")
  private String groupId;

  @Option(
      names = "--index",
      paramLabel = "INDEX",
      description = "The directory's snapshot at this index (default: the newest).")
  private Long index;

  @Option(
      names = "--container",
      paramLabel = "NAME",
      description = "Only this component of the state (default: all).")
  private String container;

  @Mixin private RowFilterOptions options;

  @Spec private CommandSpec spec;

  /** Standard output has failed, as opposed to the source. */
  private static final class OutputFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    OutputFailure(IOException cause) {
      super("the output is incomplete: " + FailureText.of(cause), cause);
    }
  }

  SnapshotRowsCommand() {}

  @Override
  public Integer call() throws IOException {
    StandardStreams streams = StandardStreams.of(spec);
    RowFilter filter = options.filter();
    try (VerifiedSnapshot snapshot = open()) {
      RowIndex rows = index(snapshot);
      List<String> names = rows.containers().stream().map(RowIndex.Container::name).toList();
      if (container != null
          && !names.contains(container)
          && !RowIndex.WITH_TASKS.contains(container)) {
        throw usageError(
            format(
                "there is no container '%s': use one of %s; indexes cannot be listed",
                container, PlainText.text(names)));
      }
      OutputStream out = new BufferedOutputStream(streams.out(), BUFFER_BYTES);
      RowSelection selection = new RowSelection(rows, container, filter, line -> write(out, line));
      print(snapshot, rows, selection, out);
      return ExitCodes.OK;
    } catch (OutputFailure e) {
      // A reader such as head closes the pipe when it has enough.
      if (streams.isPiped()) {
        return ExitCodes.OK;
      }
      throw e;
    } catch (StorageException e) {
      if (e.kind() != StorageException.Kind.CORRUPT) {
        throw e;
      }
      spec.commandLine().getErr().println("raftctl: " + PlainText.text(e.getMessage()));
      return ExitCodes.UNHEALTHY;
    }
  }

  private VerifiedSnapshot open() throws IOException {
    if (Files.isDirectory(source)) {
      if (index == null) {
        LaterCommands.requireNone(source, groupId);
      }
      return VerifiedSnapshot.inDirectory(source, groupId, index);
    }
    if (source.toString().equals("-") || (Files.exists(source) && !Files.isRegularFile(source))) {
      throw usageError(
          format("'%s' is a stream, but a backup is read repeatedly: save it as a file", source));
    }
    if (index != null) {
      throw usageError("--index is set, but a backup holds one snapshot per group: omit it");
    }
    return VerifiedSnapshot.inBackup(source, groupId);
  }

  private static RowIndex index(VerifiedSnapshot snapshot) throws IOException {
    List<byte[]> found = new ArrayList<>();
    snapshot.read(RowIndex.FILE::equals, (name, content) -> found.add(content));
    if (found.isEmpty()) {
      throw new IllegalArgumentException(
          format(
              "the snapshot of group '%s' holds no row state: only transactional and managed models save rows."
                  + " If the group has converted to it since, take a new snapshot or backup",
              snapshot.groupId()));
    }
    try {
      return RowIndex.parse(Buffer.buffer(found.get(0)));
    } catch (DecodeException | ClassCastException | NullPointerException e) {
      throw VerifiedSnapshot.corrupt(
          format("%s is malformed: use another snapshot or backup", RowIndex.FILE), e);
    }
  }

  private void print(
      VerifiedSnapshot snapshot, RowIndex rows, RowSelection selection, OutputStream out)
      throws IOException {
    RowFiles files = new RowFiles(rows, selection::accept);
    LayerRows layers = new LayerRows(rows, container, selection::accept);
    try {
      snapshot.read(name -> !RowFiles.among(List.of(name)).isEmpty(), files::read);
      files.end();
      if (!rows.layered().isEmpty()) {
        snapshot.read(layers::wants, layers::read);
        layers.end();
      }
    } catch (IllegalArgumentException | ReadFailure e) {
      throw VerifiedSnapshot.corrupt(e.getMessage(), e);
    }
    String next = selection.end();
    try {
      out.flush();
    } catch (IOException e) {
      throw new OutputFailure(e);
    }
    if (next != null) {
      spec.commandLine().getErr().println("there are more rows; continue with --after " + next);
    }
  }

  private static void write(OutputStream out, byte[] line) {
    try {
      out.write(line);
    } catch (IOException e) {
      throw new OutputFailure(e);
    }
  }

  private ParameterException usageError(String message) {
    return new ParameterException(spec.commandLine(), message);
  }
}
