package io.vertxraft.leveldb.impl.engine;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.leveldb.impl.directory.Presence;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/**
 * The files that the intact version edits of a MANIFEST name: the first log to replay, and the live
 * tables.
 *
 * <p>LevelDB deletes a log or table only after syncing the edit that replaces it. As long as all
 * files named by the intact edits exist, a later torn or corrupt edit can therefore be dropped
 * without losing data.
 */
public final class LevelDbManifest implements LevelDbLogReader.Visitor {
  /** The minimum number of digits in a LevelDB file name. */
  private static final int NAME_DIGITS = 6;

  private static final int COMPARATOR = 1;
  private static final int LOG_NUMBER = 2;
  private static final int NEXT_FILE = 3;
  private static final int LAST_SEQUENCE = 4;
  private static final int COMPACT_POINTER = 5;
  private static final int DELETED_FILE = 6;
  private static final int NEW_FILE = 7;
  private static final int PREV_LOG_NUMBER = 9;

  private static final byte[] BYTEWISE =
      "leveldb.BytewiseComparator".getBytes(StandardCharsets.US_ASCII);

  /** A table and its level. */
  private record Placed(int level, Table table) {}

  private final TreeMap<Long, Placed> tables = new TreeMap<>();
  private long nextFile;
  private long logNumber;
  private long lastSequence;
  private String undecodable;

  /** Returns the current MANIFEST, or null if there is none; LevelDB then reports the cause. */
  public static Path current(Path database) throws IOException {
    Path current = database.resolve("CURRENT");
    if (!Presence.isFile(current)) {
      return null;
    }
    // The file may be corrupt, so use a charset that accepts any bytes.
    String name = new String(Files.readAllBytes(current), StandardCharsets.ISO_8859_1);
    Path file = name.matches("MANIFEST-\\d{1,18}\n") ? database.resolve(name.strip()) : null;
    return file != null && Presence.isFile(file) ? file : null;
  }

  /** Reads the intact edits of a MANIFEST. */
  public static LevelDbManifest read(Path file) throws IOException {
    LevelDbManifest manifest = new LevelDbManifest();
    LevelDbLogReader.Scan unused = LevelDbLogReader.scan(file, manifest);
    return manifest;
  }

  /** Returns the oldest log with changes that are not in a table yet; 0 if unknown. */
  public long logNumber() {
    return undecodable == null ? logNumber : 0;
  }

  /** Returns a lower bound of the sequence number of LevelDB's last change. */
  public long lastSequence() {
    return lastSequence;
  }

  /** Returns the paths of the live tables, whether or not they exist. */
  public List<Path> tables(Path database) {
    return tables.values().stream().map(placed -> placed.table().find(database)).toList();
  }

  /** Returns the lowest key of each live table that is among some files. */
  public List<byte[]> firstKeys(Path database, Set<Path> files) {
    return tables.values().stream()
        .map(Placed::table)
        .filter(table -> files.contains(table.find(database)))
        .map(table -> table.first.key)
        .toList();
  }

  /** Applies the next intact edit. */
  @Override
  public void visit(byte[] edit) {
    ByteBuffer bytes = ByteBuffer.wrap(edit);
    try {
      while (undecodable == null && bytes.hasRemaining()) {
        decodeField(bytes);
      }
    } catch (BufferUnderflowException e) {
      undecodable = "has a malformed field";
    }
  }

  private void decodeField(ByteBuffer bytes) {
    long tag = Decoder.varint(bytes);
    switch (tag == (int) tag ? (int) tag : -1) {
      case COMPARATOR -> {
        if (!Arrays.equals(Decoder.string(bytes), BYTEWISE)) {
          undecodable = "names an unknown comparator";
        }
      }
      case LOG_NUMBER -> logNumber = Decoder.varint(bytes);
      case LAST_SEQUENCE -> lastSequence = Decoder.varint(bytes);
      case NEXT_FILE -> nextFile = Decoder.varint(bytes);
      case PREV_LOG_NUMBER -> Decoder.varint(bytes);
      case COMPACT_POINTER -> {
        Decoder.varint(bytes);
        Decoder.string(bytes);
      }
      case DELETED_FILE -> {
        Decoder.varint(bytes);
        tables.remove(Decoder.varint(bytes));
      }
      case NEW_FILE -> {
        int level = Decoder.varint(bytes, Levels.COUNT - 1);
        Table table =
            new Table(Decoder.varint(bytes), Decoder.varint(bytes), key(bytes), key(bytes));
        tables.put(table.number, new Placed(level, table));
      }
      default -> undecodable = "has the unknown tag " + tag;
    }
  }

  private static Cell key(ByteBuffer bytes) {
    return Decoder.cell(Decoder.string(bytes), Cell.NO_BYTES);
  }

  /** Encodes the complete state of a database as one edit. */
  static ByteBuffer encode(Levels levels, long logNumber, long nextFile, long lastSequence) {
    Encoder edit = new Encoder().varint(COMPARATOR).string(BYTEWISE);
    edit.varint(LOG_NUMBER).varint(logNumber).varint(NEXT_FILE).varint(nextFile);
    edit.varint(LAST_SEQUENCE).varint(lastSequence);
    for (int level = 0; level < Levels.COUNT; level++) {
      for (Table table : levels.level(level)) {
        edit.varint(NEW_FILE).varint(level).varint(table.number).varint(table.bytes);
        edit.string(table.first.internalKey()).string(table.last.internalKey());
      }
    }
    return edit.view();
  }

  /** Returns why the edits do not describe a database, or null if they do. */
  String defect() {
    if (undecodable != null) {
      return "an edit " + undecodable;
    }
    return nextFile == 0 ? "no edit names the next file" : null;
  }

  long nextFile() {
    return nextFile;
  }

  Levels levels() {
    Levels levels = Levels.EMPTY;
    for (int level = 0; level < Levels.COUNT; level++) {
      int wanted = level;
      List<Table> inLevel =
          tables.values().stream()
              .filter(each -> each.level() == wanted)
              .map(Placed::table)
              .toList();
      levels = levels.with(level, List.of(), inLevel);
    }
    return levels;
  }

  /**
   * Returns why the MANIFEST must not be truncated after its intact edits, or null if it may be.
   */
  public String truncationObstacle(Path database) {
    if (undecodable != null) {
      return "an edit before it " + undecodable;
    }
    if (logNumber == 0) {
      return "no edit before it names a log";
    }
    Path log = database.resolve(name(logNumber, "log"));
    if (!Presence.isFile(log)) {
      return format("the log '%s' is missing, so a later edit was complete", log);
    }
    for (Path table : tables(database)) {
      if (!Presence.isFile(table)) {
        return format("the table '%s' of the edits before it is missing", table);
      }
    }
    return null;
  }

  /** Returns the name of a LevelDB file, with ASCII digits in any locale. */
  public static String name(long number, String extension) {
    return digits(number) + "." + extension;
  }

  static String digits(long number) {
    // Avoid String.format, whose first call loads locale data and slows every start.
    String digits = Long.toString(number);
    return "0".repeat(Math.max(0, NAME_DIGITS - digits.length())) + digits;
  }
}
