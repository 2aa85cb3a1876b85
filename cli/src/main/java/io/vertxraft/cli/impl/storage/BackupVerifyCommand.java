package io.vertxraft.cli.impl.storage;

import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.cli.impl.output.PlainText;
import io.vertxraft.cli.impl.output.StandardStreams;
import io.vertxraft.spi.StorageException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Verifies a backup. */
@Command(
    name = "verify",
    description = {
      "Verifies a backup or an exported snapshot against its checksums.",
      "Exit code: 0 if it is intact, 1 if it is truncated or corrupt."
    },
    mixinStandardHelpOptions = true)
public final class BackupVerifyCommand implements Callable<Integer> {
  @Parameters(paramLabel = "FILE", description = "The zip file, or - for standard input.")
  private Path file;

  @Option(names = "--json", description = "Print JSON.")
  private boolean json;

  @Spec private CommandSpec spec;

  BackupVerifyCommand() {}

  @Override
  public Integer call() throws IOException {
    PrintWriter out = spec.commandLine().getOut();
    try {
      BackupReport backup =
          file.toString().equals("-")
              ? BackupReport.verify(StandardStreams.of(spec).in(), "standard input")
              : BackupReport.verify(Files.newInputStream(file), file.toString());
      out.println(
          json ? backup.json().put("healthy", true).encodePrettily() : "good     " + backup.text());
      return ExitCodes.OK;
    } catch (StorageException e) {
      if (e.kind() != StorageException.Kind.CORRUPT) {
        throw e;
      }
      out.println(
          json
              ? new JsonObject().put("healthy", false).put("failure", e.getMessage()).encode()
              : "CORRUPT  " + PlainText.text(e.getMessage()));
      return ExitCodes.UNHEALTHY;
    } finally {
      out.flush();
    }
  }
}
