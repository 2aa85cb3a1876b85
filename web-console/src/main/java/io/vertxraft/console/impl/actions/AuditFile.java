package io.vertxraft.console.impl.actions;

import static io.vertxraft.impl.text.Text.format;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;

/**
 * Stores audit entries as JSON lines. A full file replaces its predecessor, which has the suffix
 * {@code .1}. All methods block.
 */
final class AuditFile {
  static final int BYTES_MAX = 2 * 1024 * 1024;

  private final Path file;
  private final Path previous;

  AuditFile(Path file) {
    this.file = file;
    this.previous = file.resolveSibling(file.getFileName() + ".1");
  }

  /** Returns up to {@code count} of the newest entries, oldest first. Skips corrupt lines. */
  List<JsonObject> readNewest(int count) throws IOException {
    List<JsonObject> entries = new ArrayList<>();
    for (Path source : List.of(file, previous)) {
      List<String> lines = entries.size() < count ? lines(source) : List.of();
      for (int i = lines.size() - 1; i >= 0 && entries.size() < count; i--) {
        JsonObject entry = parse(lines.get(i));
        if (entry != null) {
          entries.add(0, entry);
        }
      }
    }
    return entries;
  }

  private static List<String> lines(Path source) throws IOException {
    if (!Files.exists(source)) {
      return List.of();
    }
    try (RandomAccessFile in = new RandomAccessFile(source.toFile(), "r")) {
      byte[] tail = new byte[(int) Math.min(in.length(), BYTES_MAX)];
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
    byte[] bytes = (String.join("\n", lines) + "\n").getBytes(UTF_8);
    if (!Files.exists(file)) {
      Files.createDirectories(file.toAbsolutePath().getParent());
    } else if (Files.size(file) + bytes.length > BYTES_MAX) {
      Files.move(file, previous, StandardCopyOption.REPLACE_EXISTING);
    }
    try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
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
