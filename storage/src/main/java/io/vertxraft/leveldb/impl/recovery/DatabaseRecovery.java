package io.vertxraft.leveldb.impl.recovery;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.logging.Logs;
import io.vertxraft.leveldb.impl.directory.DataDirectory;
import io.vertxraft.leveldb.impl.directory.DiskSpaceGuard;
import io.vertxraft.leveldb.impl.directory.Presence;
import io.vertxraft.leveldb.impl.directory.StorageErrors;
import io.vertxraft.leveldb.impl.directory.StorageSettings;
import io.vertxraft.leveldb.impl.log.ChangeBatch;
import io.vertxraft.leveldb.impl.log.Database;
import io.vertxraft.leveldb.impl.log.GroupMeta;
import io.vertxraft.leveldb.impl.log.GroupRecord;
import io.vertxraft.leveldb.impl.log.GroupState;
import io.vertxraft.leveldb.impl.log.Journal;
import io.vertxraft.leveldb.impl.log.JournalReader;
import io.vertxraft.leveldb.impl.log.JournaledDatabase;
import io.vertxraft.leveldb.impl.log.Keys;
import io.vertxraft.leveldb.impl.log.SegmentFiles;
import io.vertxraft.leveldb.impl.log.SegmentUsage;
import io.vertxraft.leveldb.impl.log.Watermark;
import io.vertxraft.leveldb.impl.log.WatermarkEntry;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StorageException.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Opens a directory that may be corrupt, determines which data can be trusted, and leaves the
 * database and the watermark consistent.
 */
public final class DatabaseRecovery implements AutoCloseable {
  /** The result of a successful recovery. */
  public record Opened(
      JournaledDatabase store, Watermark watermark, Map<String, GroupState> groups) {}

  private static final System.Logger LOG = Logs.of(DatabaseRecovery.class);

  private final DataDirectory directory;
  private final StorageSettings settings;
  private final DiskSpaceGuard room;
  private final BooleanSupplier cancelled;
  private JournalReader journal;
  private Database database;
  private JournaledDatabase store;
  private Watermark watermark;

  /** The pointers in {@link #database}. A new or rebuilt one has none. */
  private SegmentUsage uses = new SegmentUsage();

  /** The size of the database and its journal, which is the space reserved for a rebuild. */
  private long databaseBytes;

  public DatabaseRecovery(
      DataDirectory directory,
      StorageSettings settings,
      DiskSpaceGuard room,
      BooleanSupplier cancelled) {
    this.directory = directory;
    this.settings = settings;
    this.room = room;
    this.cancelled = cancelled;
  }

  /**
   * Runs the recovery. After a failure, call {@link #close} to release what was opened.
   *
   * @throws StorageException naming the directory, the problem and the remedy
   */
  public Opened open() throws IOException {
    directory.settleRebuilding();
    if (!directory.ready()) {
      create();
      return new Opened(store, watermark, new LinkedHashMap<>());
    }
    // The last renames of the previous process, like its last writes, may not be durable.
    DataDirectory.sync(directory.home());
    Map<Integer, WatermarkEntry> entries = Watermark.readDurably(directory.watermark());
    journal = JournalReader.readDurably(Journal.in(directory.database()));
    List<RecoveredGroup> recovered = recover(entries);
    store = JournaledDatabase.begin(database, uses, settings, room, journal.generation());
    watermark = Watermark.open(directory.watermark(), System.nanoTime());
    Map<String, GroupState> groups = new LinkedHashMap<>();
    boolean changed = false;
    for (RecoveredGroup group : recovered) {
      GroupState state = state(group);
      groups.put(state.groupId, state);
      if (state.refusal == null && !(group.isInWatermark() && group.isInDatabase())) {
        watermark.promise(state.number, state.promise);
        watermark.mark(state.number, WatermarkEntry.Mark.of(state.meta));
        changed = true;
      }
    }
    if (changed) {
      // Sync before a member acts on a term or vote that only the database has.
      watermark.sync();
      DataDirectory.sync(directory.home());
    }
    return new Opened(store, watermark, groups);
  }

  private void create() throws IOException {
    database = Database.open(directory.home(), directory.database(), true, 0, settings);
    store = JournaledDatabase.begin(database, uses, settings, room, 0);
    watermark = Watermark.open(directory.watermark(), System.nanoTime());
    watermark.sync();
    DataDirectory.sync(directory.database());
    DataDirectory.sync(directory.home());
    directory.markReady();
  }

  private static GroupState state(RecoveredGroup group) {
    GroupMeta meta = group.meta() == null ? GroupMeta.EMPTY : group.meta();
    GroupState state = new GroupState(group.number(), group.groupId(), meta);
    state.refusal = group.refusal();
    state.found = group.meta() == null ? null : group.recovered();
    return state;
  }

  private List<RecoveredGroup> recover(Map<Integer, WatermarkEntry> entries) throws IOException {
    Path files = directory.database();
    if (!Presence.exists(files.resolve("CURRENT"))) {
      return rebuild(null, entries, "the database file db/CURRENT is missing");
    }
    // Measure now: an open database renames and deletes files in the background.
    databaseBytes = treeBytes(files);
    TornTail tail = TornTail.inspect(files, journal);
    if (tail.damage() != null) {
      return recoverBefore(tail, entries);
    }
    String torn = tail.torn();
    tail.cut(directory.home());
    String refusal = tryToOpen(files, tail.sequence());
    if (refusal != null) {
      return rebuild(null, entries, refusal);
    }
    if (journal.hasMoreThan(tail.reached())) {
      SegmentFiles.markReplay(Journal.in(files), journal.generation());
    }
    boolean isWritable = replay(tail);
    List<RecoveredGroup> recovered = decide(database, entries, null, torn);
    if (!isWritable || recovered.stream().anyMatch(RecoveredGroup::isUnreadable) || !scan()) {
      return rebuild(database, recovered);
    }
    writeMeta(recovered);
    return recovered;
  }

  /** Rebuilds after corruption in a log or the MANIFEST. Of a log, the part before it is kept. */
  private List<RecoveredGroup> recoverBefore(TornTail tail, Map<Integer, WatermarkEntry> entries)
      throws IOException {
    String nature = tail.damage().nature();
    if (!tail.damage().isLog()) {
      return rebuild(null, entries, nature);
    }
    DataDirectory.deleteTree(directory.scratch());
    DatabaseCopy.make(directory.database(), tail, directory.scratch());
    String refusal = tryToOpen(directory.scratch(), tail.sequence());
    if (refusal != null) {
      return rebuild(null, entries, nature + "; " + refusal);
    }
    boolean unused = replay(tail);
    return rebuild(database, entries, nature);
  }

  /**
   * Reads the whole database for {@link #uses}, and returns whether it is intact. Obsolete records
   * count too: no group needs them, but a compaction that fails on them ends all writes.
   */
  private boolean scan() {
    try {
      uses = SegmentUsage.of(database);
      return true;
    } catch (IOException | RuntimeException e) {
      GroupInventory.requireDamage(directory.home(), e);
      return false;
    }
  }

  /**
   * Replays the changes that only the journal has.
   *
   * @return false if a compaction has met a corrupt table first, so the database must be rebuilt
   */
  private boolean replay(TornTail tail) throws IOException {
    try {
      writeMissing(tail);
      return true;
    } catch (IOException | RuntimeException e) {
      GroupInventory.requireDamage(directory.home(), e);
      database = database.reopenWithoutCompaction();
      writeMissing(tail);
      return false;
    }
  }

  private void writeMissing(TornTail tail) throws IOException {
    long changes = journal.replay(database, tail.reached(), settings.longRunBytes());
    if (changes > 0) {
      LOG.log(
          System.Logger.Level.INFO,
          "replayed {0} changes from the journal into the database of ''{1}''",
          Long.toString(changes),
          directory.home());
    }
  }

  /** Opens {@link #database}. Returns why LevelDB considers it corrupt, or null. */
  private String tryToOpen(Path files, long sequence) throws IOException {
    try {
      Path runs = Journal.in(directory.database());
      database = Database.open(directory.home(), files, runs, false, sequence, settings);
      return null;
    } catch (IOException | RuntimeException e) {
      StorageException failure = StorageErrors.of(directory.home(), "Opening", e);
      if (failure.kind() != Kind.CORRUPT) {
        throw failure;
      }
      return format("LevelDB cannot open the database (%s)", e.getMessage());
    }
  }

  private List<RecoveredGroup> decide(
      Database source, Map<Integer, WatermarkEntry> entries, String fileDamage, String torn)
      throws IOException {
    return new GroupRecovery(
            directory.home(), directory.catalog(), source, entries, fileDamage, torn, cancelled)
        .decide();
  }

  private List<RecoveredGroup> rebuild(
      Database source, Map<Integer, WatermarkEntry> entries, String fileDamage) throws IOException {
    return rebuild(source, decide(source, entries, fileDamage, ""));
  }

  private List<RecoveredGroup> rebuild(Database source, List<RecoveredGroup> recovered)
      throws IOException {
    // With a catalogue, a host can still bury refused groups and create others.
    if (!directory.catalog().listsGroups()
        && recovered.stream().allMatch(group -> group.refusal() != null)) {
      throw recovered.get(0).refusal();
    }
    StorageException full = room.refusal(source == null ? 0 : databaseBytes);
    if (full != null) {
      throw full;
    }
    long sequence;
    try (Database target =
        Database.open(directory.home(), directory.rebuilt(), true, 0, settings)) {
      DatabaseRebuild.copy(source, target, recovered);
      sequence = target.sequence();
    }
    if (database != null) {
      database.close();
      database = null;
    }
    directory.swapRebuilt();
    LOG.log(
        System.Logger.Level.ERROR,
        "the database of ''{0}'' was corrupt and has been rebuilt from its intact"
            + " records; the original is kept as ''{1}'' until the next rebuild",
        directory.home(),
        directory.damaged());
    database = Database.open(directory.home(), directory.database(), false, sequence, settings);
    return recovered;
  }

  /** Updates the meta records in place, which is enough if the database files are intact. */
  private void writeMeta(List<RecoveredGroup> recovered) throws IOException {
    if (recovered.stream().allMatch(RecoveredGroup::isInDatabase)) {
      return;
    }
    StorageException full = room.refusal(0);
    if (full != null) {
      throw full;
    }
    ChangeBatch changes = new ChangeBatch();
    for (RecoveredGroup group : recovered) {
      int number = group.number();
      if (group.refusal() != null) {
        changes.put(Keys.of(Keys.META, number, 0), GroupMeta.revoked());
      } else if (!group.isInDatabase()) {
        changes.put(Keys.of(Keys.GROUP, number, 0), GroupRecord.encode(number, group.groupId()));
        changes.put(Keys.of(Keys.META, number, 0), group.meta().encode(group.groupId()));
      }
    }
    database.write(List.of(changes));
  }

  private static long treeBytes(Path path) throws IOException {
    long bytes = 0;
    try (Stream<Path> files = Files.walk(path)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        bytes += Files.size(file);
      }
    }
    return bytes;
  }

  @Override
  public void close() throws IOException {
    Watermark openWatermark = watermark;
    JournaledDatabase openStore = store;
    Database openDatabase = database;
    // Clear the fields, because a failed second attempt closes this object again.
    watermark = null;
    store = null;
    database = null;
    try (openWatermark;
        openDatabase;
        openStore) {
      LOG.log(System.Logger.Level.DEBUG, "aborting the opening of {0}", directory.home());
    }
  }
}
