package io.vertxraft.console.impl.actions;

import static io.vertxraft.impl.text.Text.format;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.files.FileModes;
import io.vertxraft.impl.logging.Logs;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Stores audit entries as JSON lines. A full file replaces its predecessor, which has the suffix
 * {@code .1}. All methods block.
 */
final class AuditFile {
  static final int BYTES_MAX = 2 * 1024 * 1024;

  private static final System.Logger LOG = Logs.of(AuditFile.class);

  private final Path file;
  private final Path previous;

  AuditFile(Path file) {
    this.file = file;
    this.previous = file.resolveSibling(file.getFileName() + ".1");
  }

  /** Returns the entries of both files, oldest first. Skips corrupt lines. */
  List<JsonObject> read() throws IOException {
    List<JsonObject> entries = new ArrayList<>(entries(previous));
    entries.addAll(entries(file));
    return entries;
  }

  private static List<JsonObject> entries(Path source) throws IOException {
    return lines(source).stream().map(AuditFile::parse).filter(Objects::nonNull).toList();
  }

  /** Returns whether an entry is a completed backup, of which a cluster makes thousands at once. */
  static boolean isRoutine(JsonObject entry) {
    return AuditLog.BACKUP.equals(entry.getValue("action"))
        && "DONE".equals(entry.getValue("outcome"));
  }

  /** Replaces the predecessor, but keeps those of its entries that only backups would displace. */
  private void rotate() throws IOException {
    List<JsonObject> newer = entries(file);
    long routine = newer.stream().filter(AuditFile::isRoutine).count();
    long room = Math.min(routine, AuditLog.ENTRIES_MAX - (newer.size() - routine));
    List<String> older =
        entries(previous).stream()
            .filter(each -> !isRoutine(each))
            .map(JsonObject::encode)
            .toList();
    List<String> kept = older.stream().skip(Math.max(0, older.size() - room)).toList();
    if (!kept.isEmpty()) {
      Path next = file.resolveSibling(file.getFileName() + ".tmp");
      Files.deleteIfExists(next);
      write(next, encode(Stream.concat(kept.stream(), lines(file).stream()).toList()));
      Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }
    Files.move(file, previous, StandardCopyOption.REPLACE_EXISTING);
  }

  private static List<String> lines(Path source) throws IOException {
    if (!Files.exists(source)) {
      return List.of();
    }
    try (RandomAccessFile in = new RandomAccessFile(source.toFile(), "r")) {
      byte[] tail = new byte[(int) Math.min(in.length(), 2L * BYTES_MAX)];
      in.seek(in.length() - tail.length);
      in.readFully(tail);
      return new String(tail, UTF_8).lines().toList();
    }
  }

  private static JsonObject parse(String line) {
    try {
      return Json.decodeValue(line) instanceof JsonObject entry
              && entry.getValue("sequence") instanceof Number
          ? entry
          : null;
    } catch (DecodeException e) {
      return null;
    }
  }

  /** Appends lines and fsyncs them. */
  void append(List<String> lines) throws IOException {
    byte[] bytes = encode(lines);
    if (!Files.exists(file)) {
      Files.createDirectories(file.toAbsolutePath().getParent());
    } else if (Files.size(file) + bytes.length > BYTES_MAX) {
      rotateIfPossible();
    }
    write(file, bytes);
  }

  /** Windows renames no file that another program has open. The next entry tries again. */
  private void rotateIfPossible() {
    try {
      rotate();
    } catch (IOException e) {
      LOG.log(System.Logger.Level.WARNING, "cannot rotate the audit log " + file, e);
    }
  }

  private static byte[] encode(List<String> lines) {
    return (String.join("\n", lines) + "\n").getBytes(UTF_8);
  }

  private static void write(Path target, byte[] bytes) throws IOException {
    if (!Files.exists(target)) {
      // As in a data directory, the group keeps what the umask gives it, for a log collector.
      Files.createFile(target, FileModes.of(target, "rw-rw----"));
    }
    try (RandomAccessFile out = new RandomAccessFile(target.toFile(), "rw")) {
      if (out.length() > 0) {
        out.seek(out.length() - 1);
        if (out.read() != '\n') {
          // A crash has torn the last line.
          out.write('\n');
        }
      }
      out.write(bytes);
      out.getFD().sync();
    }
  }

  /** Describes a failure of this file, with the remedy. */
  String describe(String verb, Throwable cause) {
    return format(
        "the audit log '%s' cannot be %s (%s): check the disk and the permissions; the process log"
            + " still records every action",
        file, verb, cause.getMessage());
  }
}
