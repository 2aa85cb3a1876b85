package io.vertxraft.leveldb;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.leveldb.impl.directory.Catalog;
import io.vertxraft.leveldb.impl.directory.DataDirectory;
import io.vertxraft.leveldb.impl.directory.DiskFiles;
import io.vertxraft.leveldb.impl.directory.Identity;
import io.vertxraft.leveldb.impl.directory.OwnerLock;
import io.vertxraft.leveldb.impl.directory.Presence;
import io.vertxraft.leveldb.impl.directory.StorageErrors;
import io.vertxraft.leveldb.impl.directory.StorageSettings;
import io.vertxraft.leveldb.impl.log.Database;
import io.vertxraft.leveldb.impl.log.GroupMeta;
import io.vertxraft.leveldb.impl.log.Journal;
import io.vertxraft.leveldb.impl.log.JournalReader;
import io.vertxraft.leveldb.impl.log.Keys;
import io.vertxraft.leveldb.impl.log.RunCodec;
import io.vertxraft.leveldb.impl.log.Watermark;
import io.vertxraft.leveldb.impl.log.WatermarkEntry;
import io.vertxraft.leveldb.impl.recovery.BadSectors;
import io.vertxraft.leveldb.impl.recovery.DatabaseCopy;
import io.vertxraft.leveldb.impl.recovery.GroupRecovery;
import io.vertxraft.leveldb.impl.recovery.RecoveredGroup;
import io.vertxraft.leveldb.impl.recovery.TornTail;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.HardState;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.UnknownFormatException;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.RecoveredLog;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StorageException.Kind;
import io.vertxraft.spi.Survivor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Gives operator tools read-only access to a storage directory.
 *
 * <p>LevelDB modifies every database that it opens, so the inspector opens a copy in the temporary
 * directory. The tables, which hold most of the data, are linked instead of copied. The directory
 * of a running member cannot be inspected, and a member cannot start while an inspector is open.
 * Methods are not thread-safe.
 */
public final class StorageInspector implements AutoCloseable {
  /**
   * A problem in the directory.
   *
   * @param file the affected file, if one can be named; for a snapshot, its directory
   * @param groupId the affected group; empty if all are affected
   * @param index the first missing or untrustworthy entry; the index after the log if a corrupt
   *     snapshot is not needed; 0 if the term and vote, or the owner, are uncertain
   * @param nature a description of the problem
   * @param remedy the action to take
   */
  public record Problem(Path file, String groupId, long index, String nature, String remedy) {}

  /**
   * A group in the directory.
   *
   * @param groupId the group id
   * @param hardState the term and vote; null if they are uncertain
   * @param firstIndex the first index of the log
   * @param lastIndex the index of the last intact entry
   * @param lastTerm the term of that entry
   */
  public record Group(
      String groupId, HardState hardState, long firstIndex, long lastIndex, long lastTerm) {}

  /**
   * The size of a group's log.
   *
   * @param entries the number of intact entries
   * @param entryBytes their size, including headers
   * @param records the number of database records that hold them
   * @param entriesPerTerm the number of entries by term
   */
  public record Volume(
      long entries, long entryBytes, long records, Map<Long, Long> entriesPerTerm) {}

  private final Path home;
  private final Identity identity;
  private final Catalog catalog;
  private final Map<String, RecoveredGroup> byId = new LinkedHashMap<>();
  private final Path scratch;
  private final OwnerLock lock;
  private final List<RecoveredGroup> recovered;
  private final String torn;
  private final Path damagedFile;
  private Database database;

  private StorageInspector(
      Path home, Identity identity, Path scratch, OwnerLock lock, StorageEngine engine)
      throws IOException {
    this.home = home;
    this.scratch = scratch;
    this.lock = lock;
    String fileDamage = null;
    Path damaged = home.resolve(DataDirectory.DATABASE);
    String tornEnds = "";
    try {
      catalog = Catalog.read(home, identity);
      this.identity = identity.withVotersOf(catalog);
      int unusedFormat = FormatScan.run(home);
      Path files = DataDirectory.databaseOfNextStart(home);
      List<BadSectors.Found> bad = new BadSectors(new DiskFiles()).find(home);
      if (!bad.isEmpty()) {
        throw StorageErrors.badSectors(home, bad.get(0).nature());
      }
      if (!identity.ready()) {
        recovered = List.of();
      } else {
        if (Presence.exists(files.resolve("CURRENT"))) {
          JournalReader journal = JournalReader.read(Journal.in(files));
          TornTail tail = TornTail.inspect(files, journal);
          tornEnds = tail.torn();
          if (tail.damage() != null) {
            fileDamage = tail.damage().nature();
            damaged = tail.damage().file();
          }
          if (tail.damage() == null || tail.damage().isLog()) {
            String refusal = openCopy(files, tail, engine);
            fileDamage = fileDamage == null ? refusal : fileDamage;
            if (refusal == null && journal.hasMoreThan(tail.reached())) {
              // Replay the journal, as a starting member would.
              database = database.reopenWithoutCompaction();
              long unused = journal.replay(database, tail.reached(), LevelDbOptions.LONG_RUN_BYTES);
            }
          }
        } else {
          fileDamage = "the database file db/CURRENT is missing";
          damaged = files.resolve("CURRENT");
        }
        Map<Integer, WatermarkEntry> entries =
            Watermark.read(home.resolve(DataDirectory.WATERMARK));
        recovered =
            new GroupRecovery(home, catalog, database, entries, fileDamage, tornEnds, () -> false)
                .decide();
        // The next start removes the groups whose creation was interrupted.
        recovered.removeIf(at -> catalog.listsGroups() && catalog.get(at.number()) == null);
      }
    } catch (Throwable e) {
      close();
      throw e;
    }
    recovered.forEach(group -> byId.put(group.groupId(), group));
    torn = tornEnds;
    damagedFile = damaged;
  }

  /**
   * Opens a directory for inspection.
   *
   * @throws StorageException LOCKED if a member uses it; CORRUPT or another kind for a problem of
   *     the directory as a whole
   * @throws IOException if it cannot be read, or there is no disk space for the copy
   */
  public static StorageInspector open(Path directory) throws IOException {
    return open(directory, StorageEngine.AUTO);
  }

  /** Opens a directory like {@link #open(Path)}, with the given engine. */
  public static StorageInspector open(Path directory, StorageEngine engine) throws IOException {
    Path home = directory.toAbsolutePath().normalize();
    Identity identity = Identity.require(home);
    Path scratch = scratchDirectory();
    OwnerLock lock;
    try {
      lock = OwnerLock.takeForInspection(home);
    } catch (Throwable e) {
      DataDirectory.deleteTree(scratch);
      throw e;
    }
    try {
      return new StorageInspector(home, identity, scratch, lock, engine);
    } catch (IOException | UnknownFormatException e) {
      // The message of an operating system error is often just a path.
      throw StorageErrors.of(home, "Inspection", e);
    }
  }

  private static Path scratchDirectory() throws IOException {
    try {
      return Files.createTempDirectory("raft-storage-inspector");
    } catch (IOException e) {
      throw new IOException(
          format(
              "start Java with -Djava.io.tmpdir=DIR: inspection works on a copy, and the temporary directory"
                  + " '%s' is not writable",
              System.getProperty("java.io.tmpdir")),
          e);
    }
  }

  /** Opens a copy of the database. Returns why LevelDB considers it corrupt, or null. */
  private String openCopy(Path files, TornTail tail, StorageEngine engine) throws IOException {
    StorageSettings settings =
        EngineSelection.resolve(scratch, new LevelDbOptions().setEngine(engine));
    Path copy = scratch.resolve("db");
    DatabaseCopy.make(files, tail, copy);
    try {
      database = Database.open(home, copy, Journal.in(files), false, tail.sequence(), settings);
      return null;
    } catch (IOException | RuntimeException e) {
      StorageException failure = StorageErrors.of(home, "Opening", e);
      if (failure.kind() != Kind.CORRUPT) {
        throw failure;
      }
      return format("LevelDB cannot open the database (%s)", e.getMessage());
    }
  }

  /** Returns the absolute path of the directory. */
  public Path directory() {
    return home;
  }

  /** Returns the id of the cluster that the directory belongs to. */
  public String clusterId() {
    return identity.clusterId();
  }

  /** Returns the id of the node that the directory belongs to. */
  public String nodeId() {
    return identity.nodeId();
  }

  /**
   * Returns the groups, without buried ones. Until one is deleted, they are in the order of
   * creation.
   */
  public List<Group> groups() {
    List<Group> groups = new ArrayList<>();
    for (RecoveredGroup group : recovered) {
      GroupMeta meta = group.meta();
      groups.add(
          meta == null
              ? new Group(group.groupId(), null, 1, 0, 0)
              : new Group(
                  group.groupId(), meta.hardState(), meta.first(), meta.last(), meta.lastTerm()));
    }
    return groups;
  }

  /**
   * Returns the problems, or an empty list if all acknowledged data is intact. Also verifies every
   * byte of the snapshots, because a compacted log depends on them.
   *
   * @throws StorageException if a file cannot be read for a reason other than corruption
   */
  public List<Problem> problems() {
    List<Problem> problems = new ArrayList<>();
    try {
      if (!Identity.isWhole(home)) {
        problems.add(
            new Problem(
                Identity.file(home),
                "",
                0,
                "it is corrupt",
                "The next start restores it from its copy. Check the disk"));
      }
      if (catalog.defectiveCopy() != null) {
        problems.add(
            new Problem(
                catalog.defectiveCopy(),
                "",
                0,
                "it is missing, corrupt or outdated",
                "The next start restores it from the other copy. Check the disk"));
      }
      problems.addAll(logProblems());
      SnapshotCheck snapshots = new SnapshotCheck(home, identity);
      for (Group group : groups()) {
        problems.addAll(snapshots.check(group));
      }
    } catch (IOException e) {
      throw StorageErrors.of(home, "Inspection", e);
    }
    return problems;
  }

  /** Returns those of the {@link #problems()} that concern a log, without reading a snapshot. */
  public List<Problem> logProblems() {
    List<Problem> problems = new ArrayList<>();
    for (RecoveredGroup group : recovered) {
      boolean refused = group.refusal() != null;
      if (refused || group.health().damaged()) {
        problems.add(
            new Problem(
                damagedFile,
                group.groupId(),
                refused ? 0 : group.meta().last() + 1,
                group.nature(),
                refused ? StorageErrors.REMEDY : StorageErrors.DAMAGED));
      }
    }
    return problems;
  }

  /**
   * Returns the member's state of a group, for recovery after the other members are lost.
   *
   * @param groupId one of {@link #groups()}
   * @throws StorageException CORRUPT if data that the member needs is corrupt
   * @throws IllegalArgumentException if there is no such group
   */
  public Survivor survivor(String groupId) throws IOException {
    RecoveredGroup group = group(groupId);
    if (group.refusal() != null) {
      throw group.refusal();
    }
    RecoveredLog log = group.recovered();
    Group shown = groups().get(recovered.indexOf(group));
    SnapshotManifest snapshot = new SnapshotCheck(home, identity).usable(shown);
    if (log.health().damaged() || (snapshot == null && log.firstIndex() > 1)) {
      String nature =
          log.health().damaged()
              ? group.nature()
              : "the snapshot that precedes its log is corrupt or missing";
      throw new StorageException(
          Kind.CORRUPT,
          format(
              "storage directory '%s': group '%s': %s. Use another surviving member, or"
                  + " import a snapshot into a new group",
              home, groupId, nature));
    }
    return new Survivor(
        new GroupIdentity(identity.clusterId(), groupId, identity.nodeId()), log, snapshot);
  }

  /**
   * Describes the torn write that the next start truncates; empty if there is none. A torn write is
   * not corruption.
   */
  public String tornEnd() {
    return torn;
  }

  /**
   * Visits the intact entries of a group in order, until the visitor returns false.
   *
   * @param groupId one of {@link #groups()}
   * @param fromIndex the first index to visit
   * @param visitor returns whether to continue
   * @throws IllegalArgumentException if there is no such group
   */
  public void entries(String groupId, long fromIndex, Predicate<LogEntry> visitor)
      throws IOException {
    RecoveredGroup group = group(groupId);
    if (database == null || group.meta() == null) {
      return;
    }
    long from = Math.max(fromIndex, group.meta().first());
    scan(group, from, (key, run) -> true, visitor);
  }

  /** Measures the intact part of a group's log. */
  public Volume volume(String groupId) throws IOException {
    RecoveredGroup group = group(groupId);
    long[] sums = new long[3];
    Map<Long, Long> terms = new TreeMap<>();
    if (database != null && group.meta() != null) {
      scan(
          group,
          group.meta().first(),
          (key, run) -> {
            sums[2]++;
            return true;
          },
          entry -> {
            sums[0]++;
            sums[1] += entry.encodedBytes();
            terms.merge(entry.term(), 1L, Long::sum);
            return true;
          });
    }
    return new Volume(sums[0], sums[1], sums[2], terms);
  }

  private RecoveredGroup group(String groupId) {
    RecoveredGroup group = byId.get(groupId);
    if (group == null) {
      throw new IllegalArgumentException(format("there is no group '%s' in '%s'", groupId, home));
    }
    return group;
  }

  private void scan(
      RecoveredGroup group, long from, Database.Visitor runs, Predicate<LogEntry> visitor)
      throws IOException {
    long last = group.meta().last();
    if (from > last) {
      return;
    }
    EntryCodec codec = new EntryCodec(group.groupId());
    boolean[] more = {true};
    database.scanFrom(
        Keys.of(Keys.RUN, group.number(), from),
        false,
        (key, run) -> {
          if (!Keys.matches(key, Keys.RUN, group.number())) {
            return Keys.isBefore(key, Keys.RUN, group.number());
          }
          if (Keys.index(key) > last || !runs.visit(key, run)) {
            return false;
          }
          RunCodec.decode(
              run,
              Keys.index(key),
              codec,
              entry -> {
                if (entry.index() >= from) {
                  more[0] = entry.index() <= last && visitor.test(entry) && entry.index() < last;
                }
                return more[0];
              });
          return more[0];
        });
  }

  /** Returns the size in bytes of each file, by relative path and sorted by name. */
  public Map<String, Long> files() throws IOException {
    Map<String, Long> files = new LinkedHashMap<>();
    try (Stream<Path> all = Files.walk(home)) {
      for (Path file : all.filter(Files::isRegularFile).sorted().toList()) {
        files.put(home.relativize(file).toString(), Files.size(file));
      }
    }
    return files;
  }

  /** Deletes the copy and releases the lock, so that a member can start. */
  @Override
  public void close() throws IOException {
    Database openDatabase = database;
    try (lock;
        openDatabase) {
      database = null;
    } finally {
      DataDirectory.deleteTree(scratch);
    }
  }
}
