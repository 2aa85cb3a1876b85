package io.vertxraft.cli.impl.storage;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.cli.impl.output.Progress;
import io.vertxraft.impl.backup.HostDirectory;
import io.vertxraft.leveldb.StorageInspector;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StorageException.Kind;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Base class of the commands that work on a storage directory. */
abstract class DirectoryCommand implements Callable<Integer> {
  @Parameters(index = "0", paramLabel = "DIR", description = "The storage directory of a member.")
  private Path directory;

  @Option(names = "--json", description = "Print JSON.")
  private boolean json;

  @Spec private CommandSpec spec;

  /** Runs the command on the directory and returns the exit code. */
  abstract int execute(Path storageDirectory, PrintWriter out) throws IOException;

  boolean json() {
    return json;
  }

  void warn(String warning) {
    PrintWriter err = spec.commandLine().getErr();
    err.println("raftctl: warning: " + warning);
    err.flush();
  }

  ParameterException usageError(String message) {
    return new ParameterException(spec.commandLine(), message);
  }

  /**
   * Returns the selected group. A host's registry is selected only by name.
   *
   * @param asked the value of {@code --group}, or null if it was omitted
   */
  String group(StorageInspector storage, String asked) {
    List<String> groups =
        storage.groups().stream()
            .map(StorageInspector.Group::groupId)
            .filter(id -> id.equals(asked) || !HostDirectory.isRegistry(id))
            .toList();
    if (asked == null && groups.size() != 1) {
      throw usageError("--group is missing: use one of " + groups);
    }
    if (asked != null && !groups.contains(asked)) {
      throw usageError(format("there is no group '%s': use one of %s", asked, groups));
    }
    return asked == null ? groups.get(0) : asked;
  }

  @Override
  public Integer call() throws IOException {
    // An inaccessible directory passes this check, so that the real cause is reported.
    if (Files.notExists(directory) || Files.isRegularFile(directory)) {
      throw usageError(format("'%s' is not a directory", directory));
    }
    PrintWriter out = spec.commandLine().getOut();
    try {
      return new Progress(spec.commandLine().getErr()).whileReading(() -> execute(directory, out));
    } catch (StorageException e) {
      return reportCorruption(e, json, out);
    } finally {
      out.flush();
    }
  }

  /** Prints corruption as a finding, and returns the exit code. Rethrows any other failure. */
  static int reportCorruption(StorageException e, boolean json, PrintWriter out) {
    if (e.kind() != Kind.CORRUPT) {
      throw e;
    }
    out.println(
        json
            ? new JsonObject().put("healthy", false).put("failure", e.getMessage()).encode()
            : "CORRUPT  " + e.getMessage());
    return ExitCodes.UNHEALTHY;
  }
}
