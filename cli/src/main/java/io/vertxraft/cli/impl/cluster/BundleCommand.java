package io.vertxraft.cli.impl.cluster;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.cli.impl.http.ConnectionOptions;
import io.vertxraft.cli.impl.http.ConsoleClient;
import io.vertxraft.cli.impl.http.ConsoleException;
import io.vertxraft.cli.impl.http.HttpExchange;
import io.vertxraft.cli.impl.output.PlainText;
import io.vertxraft.impl.files.FileModes;
import io.vertxraft.impl.text.Words;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Downloads a diagnostic bundle. */
@Command(
    name = "bundle",
    description = {
      "Downloads a diagnostic bundle: status, findings, events and recent history.",
      "The console can open that of a group offline. It contains no log entries or payloads."
    },
    mixinStandardHelpOptions = true)
public final class BundleCommand extends ConsoleCommand {
  private static final int DOWNLOAD_SECONDS = 120;
  private static final Pattern FILE_NAME = Pattern.compile("filename=\"([A-Za-z0-9._-]+)\"");

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "FILE",
      description = "Output file (default: the name that the console suggests).")
  private Path file;

  BundleCommand() {}

  @Override
  ConsoleClient open(ConnectionOptions to) {
    return to.open(DOWNLOAD_SECONDS);
  }

  @Override
  int execute(ConsoleClient console, PrintWriter out) throws IOException {
    HttpExchange bundle = console.download("diagnostics.zip");
    Path target = file == null ? Path.of(offered(bundle)) : file;
    long bytes;
    try (InputStream body = bundle.body()) {
      bytes = write(body, target, console);
    }
    out.println(
        json()
            ? new JsonObject().put("file", target.toString()).put("bytes", bytes).encodePrettily()
            : format("wrote '%s', %s", target, Words.bytes(bytes)));
    return ExitCodes.OK;
  }

  /** Never overwrites an existing file, and deletes a partial download. */
  private static long write(InputStream body, Path target, ConsoleClient console)
      throws IOException {
    try {
      Files.createFile(target, FileModes.of(target, "rw-------"));
    } catch (FileAlreadyExistsException e) {
      throw new ConsoleException(
          ExitCodes.USAGE, format("'%s' already exists: choose another file name", target), e);
    }
    try (var written = Files.newOutputStream(target, StandardOpenOption.WRITE)) {
      return body.transferTo(written);
    } catch (IOException e) {
      Files.deleteIfExists(target);
      throw new ConsoleException(
          ExitCodes.UNREACHABLE,
          format(
              "the download from %s was incomplete (%s), so '%s' was deleted: retry",
              console.address(), PlainText.text(e.getMessage()), target),
          e);
    }
  }

  private static String offered(HttpExchange response) {
    Matcher matcher = FILE_NAME.matcher(response.header("Content-Disposition"));
    return matcher.find() && !matcher.group(1).startsWith(".")
        ? matcher.group(1)
        : "raft-diagnostics.zip";
  }
}
