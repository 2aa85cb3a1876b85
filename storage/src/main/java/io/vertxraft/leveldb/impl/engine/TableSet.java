package io.vertxraft.leveldb.impl.engine;

import io.vertxraft.impl.logging.Logs;
import io.vertxraft.leveldb.impl.directory.DataDirectory;
import io.vertxraft.leveldb.impl.directory.Presence;
import io.vertxraft.leveldb.impl.directory.Renames;
import io.vertxraft.leveldb.impl.engine.LevelDbLogReader.Ending;
import io.vertxraft.leveldb.impl.engine.Levels.Compaction;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The durable state of a {@link JavaEngine}: its tables, its MANIFEST and the file numbers.
 *
 * <p>Every change writes new files, syncs them, and takes effect when CURRENT is renamed to point
 * to a new, complete MANIFEST. A change that fails has therefore modified no file in use, and can
 * be retried. One thread at a time may change the set; any thread may {@link #pin} it.
 */
final class TableSet {
  private static final System.Logger LOG = Logs.of(TableSet.class);
  private static final Pattern NUMBERED =
      Pattern.compile("(MANIFEST-)?([0-9]{1,18})(\\.log|\\.sst|\\.dbtmp)?");

  /** A file with a number in its name. The kind is the rest of the name. */
  private record Numbered(Path file, long number, String kind) {}

  private final Path directory;
  private final AtomicLong nextNumber = new AtomicLong(1);

  /** The arrangements that readers use, once per reader. Guarded by this. */
  private final List<Levels> pinned = new ArrayList<>();

  private volatile Levels levels = Levels.EMPTY;
  private long oldestLog;
  private long lastSequence;
  private long manifest;

  /** Whether a power cut could leave CURRENT pointing to either of two manifests. */
  private boolean inDoubt;

  /**
   * Reads the state of a database. Its only change is to give all tables the suffix "sst", which
   * every version of LevelDB reads.
   *
   * @param create whether to start with an empty state if there is no CURRENT file
   */
  TableSet(Path directory, boolean create) throws IOException {
    this.directory = directory;
    if (create && !Presence.exists(directory.resolve("CURRENT"))) {
      Files.createDirectories(directory);
    } else {
      readManifest();
    }
    for (Numbered file : list()) {
      nextNumber.accumulateAndGet(file.number() + 1, Math::max);
    }
  }

  private void readManifest() throws IOException {
    Path file = LevelDbManifest.current(directory);
    if (file == null) {
      throw new CorruptionException(directory.resolve("CURRENT"), "no MANIFEST is named");
    }
    LevelDbManifest read = new LevelDbManifest();
    LevelDbLogReader.Scan scan = LevelDbLogReader.scan(file, read);
    String defect = scan.ending() == Ending.CLEAN ? read.defect() : scan.nature();
    if (defect != null) {
      throw new CorruptionException(file, defect);
    }
    levels = read.levels();
    oldestLog = read.logNumber();
    lastSequence = read.lastSequence();
    nextNumber.set(Math.max(read.nextFile(), oldestLog + 1));
    for (Table table : levels.all().toList()) {
      Path found = table.find(directory);
      if (!Presence.exists(found)) {
        throw new CorruptionException(found, "missing file");
      }
      if (!found.equals(Table.file(directory, table.number))) {
        // Needs no fsync, because either name is found.
        Renames.atomically(found, Table.file(directory, table.number));
      }
    }
  }

  /** Returns an unused file number. From any thread. */
  long newNumber() {
    return nextNumber.getAndIncrement();
  }

  /** Returns the sequence number in the MANIFEST. No table has a higher one. */
  long lastSequence() {
    return lastSequence;
  }

  /** Returns the numbers of the logs whose changes are not in tables, oldest first. */
  List<Long> liveLogs() throws IOException {
    return list().stream()
        .filter(file -> file.kind().equals(".log") && file.number() >= oldestLog)
        .map(Numbered::number)
        .sorted()
        .toList();
  }

  Levels levels() {
    return levels;
  }

  /** Returns the current tables, and keeps their files until {@link #unpin}. */
  synchronized Levels pin() {
    Levels current = levels;
    pinned.add(current);
    return current;
  }

  synchronized void unpin(Levels released) {
    pinned.remove(released);
  }

  /** Writes a memtable to one table, or to none if it is empty. It is not in use until added. */
  List<Table> write(MemTable memTable) throws IOException {
    Cursor cells =
        new MergingCursor(List.of(memTable.cursor(Cell.NO_BYTES, false)), false, Cell.SEQUENCE_MAX);
    Cell cell = cells.next();
    if (cell == null) {
      return List.of();
    }
    try (TableWriter writer = new TableWriter(directory, newNumber())) {
      for (; cell != null; cell = cells.next()) {
        writer.add(cell);
      }
      return List.of(writer.finish());
    }
  }

  /**
   * Adds tables to level 0.
   *
   * @param log the oldest log that is still needed afterwards
   * @param sequence at least the highest sequence number in the tables
   */
  void add(List<Table> flushed, long log, long sequence) throws IOException {
    commit(levels.with(0, List.of(), flushed), log, sequence);
  }

  void compact(Compaction compaction) throws IOException {
    int level = compaction.level();
    List<Table> outputs = compaction.move() ? compaction.upper() : merge(compaction);
    Levels next =
        levels
            .with(level, compaction.upper(), List.of())
            .with(level + 1, compaction.lower(), outputs);
    commit(next, oldestLog, lastSequence);
  }

  private List<Table> merge(Compaction compaction) throws IOException {
    int target = compaction.level() + 1;
    List<Cursor> inputs = new ArrayList<>();
    for (Table table : compaction.upper()) {
      inputs.add(new TableCursor(directory, List.of(table), Cell.NO_BYTES, false));
    }
    inputs.add(new TableCursor(directory, compaction.lower(), Cell.NO_BYTES, false));
    List<Table> outputs = new ArrayList<>();
    try (Cursor cells = new MergingCursor(inputs, false, Cell.SEQUENCE_MAX)) {
      Cell cell = nextNeeded(cells, target);
      while (cell != null) {
        try (TableWriter writer = new TableWriter(directory, newNumber())) {
          byte[] first = cell.key;
          do {
            writer.add(cell);
            cell = nextNeeded(cells, target);
          } while (cell != null
              && writer.bytes() < Levels.TABLE_BYTES
              && levels.overlapBytes(target + 1, first, cell.key) <= Levels.OVERLAP_BYTES_MAX);
          outputs.add(writer.finish());
        }
      }
    }
    return outputs;
  }

  /** Skips the tombstones that hide nothing beyond the target level. */
  private Cell nextNeeded(Cursor cells, int target) throws IOException {
    Cell cell = cells.next();
    while (cell != null && cell.isDeletion() && levels.highestLevel(cell.key, cell.key) <= target) {
      cell = cells.next();
    }
    return cell;
  }

  private void commit(Levels next, long log, long sequence) throws IOException {
    long number = newNumber();
    String name = "MANIFEST-" + LevelDbManifest.digits(number);
    try (LogWriter writer = new LogWriter(directory.resolve(name))) {
      writer.append(LevelDbManifest.encode(next, log, nextNumber.get(), sequence));
      writer.sync();
    }
    Path temporary = directory.resolve(LevelDbManifest.name(number, "dbtmp"));
    try (FileChannel channel =
        FileChannel.open(temporary, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      byte[] line = (name + "\n").getBytes(StandardCharsets.US_ASCII);
      LogWriter.drain(new Encoder().raw(line, 0, line.length), channel);
      channel.force(true);
    }
    // The names of the new files must be durable before CURRENT depends on them.
    DataDirectory.sync(directory);
    inDoubt = true;
    Renames.atomically(temporary, directory.resolve("CURRENT"));
    DataDirectory.sync(directory);
    inDoubt = false;
    levels = next;
    oldestLog = log;
    lastSequence = sequence;
    manifest = number;
  }

  /**
   * Deletes the files that earlier changes made obsolete, or left behind when they failed. Does
   * nothing before the first change has succeeded.
   */
  void deleteObsolete() {
    if (manifest == 0 || inDoubt) {
      return;
    }
    Set<Long> tables = tablesInUse();
    try {
      for (Numbered file : list()) {
        boolean obsolete =
            switch (file.kind()) {
              case ".log" -> file.number() < oldestLog;
              case ".sst" -> !tables.contains(file.number());
              case "MANIFEST-" -> file.number() != manifest;
              default -> file.kind().equals(".dbtmp");
            };
        if (obsolete) {
          Files.deleteIfExists(file.file());
        }
      }
    } catch (IOException e) {
      LOG.log(System.Logger.Level.DEBUG, "obsolete files remain until the next compaction", e);
    }
  }

  private synchronized Set<Long> tablesInUse() {
    Set<Long> numbers = new HashSet<>();
    levels.all().forEach(table -> numbers.add(table.number));
    pinned.stream().flatMap(Levels::all).forEach(table -> numbers.add(table.number));
    return numbers;
  }

  private List<Numbered> list() throws IOException {
    List<Numbered> numbered = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
      for (Path file : files) {
        Matcher name = NUMBERED.matcher(file.getFileName().toString());
        if (name.matches()) {
          String kind = name.group().replace(name.group(2), "");
          numbered.add(new Numbered(file, Long.parseLong(name.group(2)), kind));
        }
      }
    } catch (DirectoryIteratorException e) {
      throw new IOException(e.getCause().getMessage(), e);
    }
    return numbered;
  }
}
