package io.vertxraft.leveldb.impl.directory;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.logging.Logs;
import io.vertxraft.leveldb.impl.format.DirectoryFormat;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StorageException.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * An exclusively locked storage directory, with its owner and file layout.
 *
 * <p>The identity file is written before the database is created, and marked {@code ready}
 * afterwards. The next start therefore completes an interrupted creation, but never mistakes a lost
 * database for a new one.
 *
 * <p>The records of groups are changed in memory, and are durable after {@link #flushIdentity} and
 * {@link #flushCatalog}.
 */
public final class DataDirectory implements AutoCloseable {
  public static final String DATABASE = "db";
  public static final String WATERMARK = "watermark";

  /** The staging directory of a snapshot import. Its presence reveals an interrupted import. */
  public static final String IMPORTING = "importing";

  private static final System.Logger LOG = Logs.of(DataDirectory.class);
  private static final String REBUILT = "db.rebuilt";

  private final Path home;
  private final IdentityFiles identities;
  private final Catalog catalog;
  private final OwnerLock lock;
  private final long lockedAt = System.nanoTime();

  private DataDirectory(Path home, IdentityFiles identities, Catalog catalog, OwnerLock lock) {
    this.home = home;
    this.identities = identities;
    this.catalog = catalog;
    this.lock = lock;
  }

  /**
   * Locks the directory for its owner. A missing directory is created and assigned to that owner.
   *
   * @throws StorageException if it has another owner, is in use, or has a corrupt identity; nothing
   *     is changed
   */
  public static DataDirectory open(Path home, String clusterId, String nodeId) throws IOException {
    // Check before touching the lock file, so that a wrong owner leaves no trace.
    Identity before = Identity.read(home);
    if (before != null) {
      before.require(home, clusterId, nodeId);
    }
    createDurably(home, DataDirectory::sync);
    OwnerLock lock = OwnerLock.take(home);
    try {
      Identity identity = Identity.read(home);
      if (identity == null) {
        identity = claim(home, clusterId, nodeId);
      }
      identity.require(home, clusterId, nodeId);
      Catalog catalog = Catalog.read(home, identity);
      if (catalog.defectiveCopy() != null) {
        LOG.log(
            System.Logger.Level.WARNING,
            "''{0}'' is incomplete and is restored from its other copy. Unless the machine has"
                + " crashed, check the disk",
            catalog.defectiveCopy());
      }
      identity.ensureCopy(home);
      return new DataDirectory(home, new IdentityFiles(home, identity), catalog, lock);
    } catch (Throwable e) {
      lock.close();
      throw e;
    }
  }

  /** Returns how long the directory has been locked. */
  public long lockedNanos() {
    return System.nanoTime() - lockedAt;
  }

  private static Identity claim(Path home, String clusterId, String nodeId) throws IOException {
    if (Presence.exists(home.resolve(DATABASE)) || Presence.exists(home.resolve(WATERMARK))) {
      throw StorageErrors.corrupt(home, "identity.json is missing although there is data");
    }
    if (Presence.exists(home.resolve(IMPORTING))) {
      throw new StorageException(
          Kind.CORRUPT,
          format(
              "storage directory '%s' contains an interrupted snapshot import: empty it and"
                  + " import again",
              home));
    }
    Identity identity =
        new Identity(DirectoryFormat.FIRST, false, clusterId, nodeId, false, new TreeMap<>());
    identity.write(home);
    return identity;
  }

  /** Syncs a directory. */
  @FunctionalInterface
  public interface Sync {
    void sync(Path directory) throws IOException;
  }

  /**
   * Creates a directory and its missing ancestors, and syncs the parent of each. Otherwise a power
   * failure could lose the directory with all acknowledged data. Other users get no {@linkplain
   * DirectoryAccess access} to it, also if it exists.
   *
   * @throws StorageException if the path exists and is not a directory
   */
  public static void createDurably(Path home, Sync sync) throws IOException {
    if (Presence.exists(home) && !Presence.isDirectory(home)) {
      throw new StorageException(
          Kind.IO_ERROR,
          format(
              "storage directory '%s' is not a directory: remove what is there, or set the option"
                  + " 'directory' to another path",
              home));
    }
    ArrayDeque<Path> missing = new ArrayDeque<>();
    for (Path at = home; at != null && !Presence.exists(at); at = at.getParent()) {
      missing.push(at);
    }
    if (missing.size() > 1) {
      Files.createDirectories(home.getParent());
    }
    DirectoryAccess.create(home);
    for (Path created : missing) {
      sync.sync(created.getParent());
    }
    DirectoryAccess.restrict(home);
  }

  /** Returns whether the database was ever created completely. */
  public boolean ready() {
    return identities.identity().ready();
  }

  /** Records that the database exists and must never be created again. */
  public void markReady() throws IOException {
    identities.replace(identities.identity().markedReady());
    identities.flush();
  }

  /** Syncs a directory. Does nothing on Windows, which cannot open directories. */
  public static void sync(Path directory) throws IOException {
    if (isWindows()) {
      return;
    }
    try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
      try {
        channel.force(true);
      } catch (IOException e) {
        throw cannotSync(directory, e);
      }
    }
  }

  private static IOException cannotSync(Path directory, IOException cause) {
    return new IOException(
        format(
            "the fsync of the directory '%s' has failed (%s); if its file system cannot sync"
                + " directories, like some shared folders, use a local or block volume",
            directory, cause.getMessage()),
        cause);
  }

  /** Returns whether this JVM runs on Windows. */
  public static boolean isWindows() {
    return System.getProperty("os.name").toLowerCase(Locale.ROOT).startsWith("windows");
  }

  /** Replaces a file of a directory, atomically and durably. */
  static void replace(Path home, Path file, byte[] content) throws IOException {
    Path temporary = home.resolve("identity.json.tmp");
    try (FileChannel channel =
        FileChannel.open(
            temporary,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE)) {
      write(channel, content, 0);
      channel.force(true);
    }
    Renames.atomically(temporary, file);
    sync(home);
  }

  static void write(FileChannel channel, byte[] bytes, long position) throws IOException {
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    while (buffer.hasRemaining()) {
      channel.write(buffer, position + buffer.position());
    }
  }

  /** Fails unless the directory belongs to this owner. */
  public void requireOwner(String clusterId, String nodeId) {
    identities.identity().require(home, clusterId, nodeId);
  }

  /** Returns the record of a group, from the catalogue or the JSON files. */
  public ReplicaRecord record(int number, String groupId) {
    return catalog.listsGroups()
        ? catalog.get(number)
        : catalog.withHostRecord(identities.get(number, groupId));
  }

  private void put(ReplicaRecord record) {
    if (catalog.listsGroups()) {
      catalog.put(record);
    } else {
      identities.put(record);
    }
  }

  /** Records the initial voters of a new group. For a known group, fails unless they match. */
  public void requireVoters(ReplicaRecord group, Set<String> voters) {
    if (group.voters() == null) {
      put(group.with(group.groupIdentity(), voters.stream().sorted().toList(), group.metadata()));
    } else if (!Set.copyOf(group.voters()).equals(voters)) {
      throw StorageException.otherVoters(
          format("group '%s' in storage directory '%s'", group.groupId(), home),
          Set.copyOf(group.voters()),
          voters);
    }
  }

  /** Records the identity of a group. */
  public void rememberGroup(ReplicaRecord group, long groupIdentity) {
    if (group.groupIdentity() != groupIdentity) {
      put(group.with(groupIdentity, group.voters(), group.metadata()));
    }
  }

  /** Records one value of a group's metadata. */
  public void putMetadata(ReplicaRecord group, String key, long value) {
    Map<String, Long> metadata = new TreeMap<>(group.metadata());
    if (!Long.valueOf(value).equals(metadata.put(key, value))) {
      put(group.with(group.groupIdentity(), group.voters(), Map.copyOf(metadata)));
    }
  }

  /** Returns the format of the directory, which is durable after {@link #flushIdentity}. */
  public int formatVersion() {
    return identities.identity().formatVersion();
  }

  /** Raises the format, which must be flushed before the data that requires it is written. */
  public void raiseFormat(int required) {
    if (required > formatVersion()) {
      identities.replace(identities.identity().withFormat(required));
    }
  }

  /**
   * Moves the records of all groups from the JSON files, which must be flushed, into the catalogue.
   * The directory keeps its old format until the next {@link #flushIdentity} replaces
   * identity.json.
   */
  public void migrate(List<ReplicaRecord> groups) throws IOException {
    try {
      catalog.adopt(groups);
    } catch (IOException e) {
      throw ShortageException.of(e);
    }
    identities.replace(identities.identity().withCatalog());
  }

  /**
   * Makes the changes of the JSON files durable.
   *
   * @throws ShortageException if the call can be repeated, which then replaces the files
   */
  public void flushIdentity() throws IOException {
    try {
      identities.flush();
    } catch (IOException e) {
      throw ShortageException.of(e);
    }
  }

  /** Makes the changes of the catalogue durable. Fails like {@link #flushIdentity}. */
  public void flushCatalog() throws IOException {
    try {
      catalog.flush();
    } catch (IOException e) {
      throw ShortageException.of(e);
    }
  }

  public Catalog catalog() {
    return catalog;
  }

  public Path home() {
    return home;
  }

  public Path database() {
    return home.resolve(DATABASE);
  }

  /** Returns the path at which the replacement of a corrupt database is built. */
  public Path rebuilt() {
    return home.resolve(REBUILT);
  }

  /** Returns the path at which the last corrupt database is kept for analysis. */
  public Path damaged() {
    return home.resolve("db.damaged");
  }

  /** Returns the path of the working copy of a corrupt database. */
  public Path scratch() {
    return home.resolve("db.scratch");
  }

  /** Returns the database that the next start uses, even if a rebuild was interrupted. */
  public static Path databaseOfNextStart(Path home) {
    Path database = home.resolve(DATABASE);
    Path rebuilt = home.resolve(REBUILT);
    return !Presence.exists(database) && Presence.exists(rebuilt) ? rebuilt : database;
  }

  /** Completes or rolls back a rebuild that a crash interrupted. */
  public void settleRebuilding() throws IOException {
    discardScratch();
    if (!Presence.exists(rebuilt())) {
      return;
    }
    if (Presence.exists(database())) {
      deleteTree(rebuilt());
    } else {
      Renames.atomically(rebuilt(), database());
      sync(home);
    }
  }

  /** Replaces the corrupt database with the rebuilt one, and keeps the former. */
  public void swapRebuilt() throws IOException {
    sync(rebuilt());
    if (Presence.exists(database())) {
      deleteTree(damaged());
      Renames.atomically(database(), damaged());
    }
    Renames.atomically(rebuilt(), database());
    sync(home);
    discardScratch();
  }

  /** Only frees space, so a failure is left to the next start. */
  private void discardScratch() {
    try {
      deleteTree(scratch());
    } catch (IOException e) {
      LOG.log(System.Logger.Level.WARNING, "cannot delete '" + scratch() + "'", e);
    }
  }

  /** Deletes a directory recursively, without following links. */
  public static void deleteTree(Path directory) throws IOException {
    FileTrees.delete(new DiskFiles(), directory);
  }

  public Path watermark() {
    return home.resolve(WATERMARK);
  }

  /** Releases the lock. */
  @Override
  public void close() throws IOException {
    lock.close();
  }
}
