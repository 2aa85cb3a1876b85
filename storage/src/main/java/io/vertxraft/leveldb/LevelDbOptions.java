package io.vertxraft.leveldb;

import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.options.ConfiguredPath;
import io.vertxraft.impl.options.NumericOption;
import io.vertxraft.impl.options.OptionReader;
import io.vertxraft.impl.options.OptionTable;
import io.vertxraft.leveldb.impl.directory.StorageSettings;
import io.vertxraft.leveldb.impl.log.Journal;
import io.vertxraft.leveldb.impl.log.JournalSegment;
import io.vertxraft.leveldb.impl.log.JournaledDatabase;
import java.util.concurrent.TimeUnit;

/**
 * Options of a {@link LevelDbStorage}. Only the directory is required. {@link #validate()} is
 * called when the storage is created.
 */
public class LevelDbOptions {
  /** Default {@link #getWriteBufferBytes()}: {@value}. */
  public static final int DEFAULT_WRITE_BUFFER_BYTES = 16 * 1024 * 1024;

  /** Default {@link #getCacheBytes()}: {@value}. */
  public static final int DEFAULT_CACHE_BYTES = 8 * 1024 * 1024;

  /** Default {@link #getBatchBytesMax()}: {@value}. */
  public static final int DEFAULT_BATCH_BYTES_MAX = 1024 * 1024;

  /** Default {@link #getBatchWritesMax()}: {@value}. */
  public static final int DEFAULT_BATCH_WRITES_MAX = 1_024;

  /** Default {@link #getFreeSpaceBytesMin()}: {@value}. */
  public static final long DEFAULT_FREE_SPACE_BYTES_MIN =
      StorageSettings.DEFAULT_FREE_SPACE_BYTES_MIN;

  /** Runs of at least this size stay in the journal, where each read costs a system call. */
  static final int LONG_RUN_BYTES = 1024;

  /** The smallest quota that holds a journal, LevelDB and a reserve. */
  private static final long QUOTA_BYTES_MIN = 128L * 1024 * 1024;

  private static final OptionTable TABLE = OptionTable.of(LevelDbOptions.class);

  private static final OptionReader READER = OptionReader.of(LevelDbOptions.class);

  private String directory;
  private StorageEngine engine = StorageEngine.AUTO;

  @NumericOption(min = 64 * 1024, max = 1024L * 1024 * 1024)
  private int writeBufferBytes = DEFAULT_WRITE_BUFFER_BYTES;

  @NumericOption(min = 64 * 1024)
  private int cacheBytes = DEFAULT_CACHE_BYTES;

  @NumericOption(min = 1, max = 64L * 1024 * 1024)
  private int batchBytesMax = DEFAULT_BATCH_BYTES_MAX;

  @NumericOption(min = 1, max = 1_000_000)
  private int batchWritesMax = DEFAULT_BATCH_WRITES_MAX;

  @NumericOption(max = Long.MAX_VALUE / 2)
  private long freeSpaceBytesMin = DEFAULT_FREE_SPACE_BYTES_MIN;

  @NumericOption(max = Long.MAX_VALUE / 2)
  private long quotaBytes;

  private String nativeLibraryDirectory;
  private boolean directIo = true;
  private int journalSegmentBytes = Journal.SEGMENT_BYTES;
  private int settleBytes = JournaledDatabase.SETTLE_BYTES;
  private int longRunBytes = LONG_RUN_BYTES;
  private long snapshotsEndNanos = TimeUnit.SECONDS.toNanos(10);

  /** Creates options with the defaults. The directory must be set. */
  public LevelDbOptions() {}

  /** Copies options. */
  public LevelDbOptions(LevelDbOptions other) {
    directory = other.directory;
    engine = other.engine;
    writeBufferBytes = other.writeBufferBytes;
    cacheBytes = other.cacheBytes;
    batchBytesMax = other.batchBytesMax;
    batchWritesMax = other.batchWritesMax;
    freeSpaceBytesMin = other.freeSpaceBytesMin;
    quotaBytes = other.quotaBytes;
    nativeLibraryDirectory = other.nativeLibraryDirectory;
    directIo = other.directIo;
    journalSegmentBytes = other.journalSegmentBytes;
    settleBytes = other.settleBytes;
    longRunBytes = other.longRunBytes;
    snapshotsEndNanos = other.snapshotsEndNanos;
  }

  /** Reads options from JSON; absent properties keep their defaults. */
  public LevelDbOptions(JsonObject typed) {
    JsonObject json = READER.read(typed);
    directory = json.getString("directory");
    engine = StorageEngine.valueOf(json.getString("engine", engine.name()));
    writeBufferBytes = json.getInteger("writeBufferBytes", writeBufferBytes);
    cacheBytes = json.getInteger("cacheBytes", cacheBytes);
    batchBytesMax = json.getInteger("batchBytesMax", batchBytesMax);
    batchWritesMax = json.getInteger("batchWritesMax", batchWritesMax);
    freeSpaceBytesMin = json.getLong("freeSpaceBytesMin", freeSpaceBytesMin);
    quotaBytes = json.getLong("quotaBytes", quotaBytes);
    nativeLibraryDirectory = json.getString("nativeLibraryDirectory");
    directIo = json.getBoolean("directIo", directIo);
  }

  /** Returns the JSON form that {@link #LevelDbOptions(JsonObject)} reads. */
  public JsonObject toJson() {
    JsonObject json = new JsonObject();
    if (directory != null) {
      json.put("directory", directory);
    }
    if (engine != null) {
      json.put("engine", engine.name());
    }
    if (nativeLibraryDirectory != null) {
      json.put("nativeLibraryDirectory", nativeLibraryDirectory);
    }
    return json.put("writeBufferBytes", writeBufferBytes)
        .put("cacheBytes", cacheBytes)
        .put("batchBytesMax", batchBytesMax)
        .put("batchWritesMax", batchWritesMax)
        .put("freeSpaceBytesMin", freeSpaceBytesMin)
        .put("quotaBytes", quotaBytes)
        .put("directIo", directIo);
  }

  /**
   * Checks every option.
   *
   * @return this
   * @throws IllegalArgumentException naming the first option that does not fit, its value and what
   *     is allowed
   */
  public LevelDbOptions validate() {
    if (directory == null || directory.isBlank()) {
      throw new IllegalArgumentException(
          "directory is missing: name the directory that holds this node's log");
    }
    ConfiguredPath.parse("directory", directory);
    if (nativeLibraryDirectory != null) {
      ConfiguredPath.parse("nativeLibraryDirectory", nativeLibraryDirectory);
    }
    if (engine == null) {
      throw new IllegalArgumentException("engine is null: use AUTO, NATIVE or JAVA");
    }
    TABLE.validate(this);
    if (quotaBytes != 0 && quotaBytes < QUOTA_BYTES_MIN) {
      throw new IllegalArgumentException(
          "quotaBytes is " + quotaBytes + ": use at least " + QUOTA_BYTES_MIN + ", or 0 for none");
    }
    return this;
  }

  /**
   * Returns the storage directory, as a path or a {@code file:} URL. It is created if it does not
   * exist.
   */
  public String getDirectory() {
    return directory;
  }

  /** Sets {@link #getDirectory()}. */
  public LevelDbOptions setDirectory(String directory) {
    this.directory = directory;
    return this;
  }

  /**
   * Returns the LevelDB implementation. The default, {@code AUTO}, uses the native library on Linux
   * x86 if it works, and the Java engine elsewhere, including arm64. It can change at any restart.
   */
  public StorageEngine getEngine() {
    return engine;
  }

  /** Sets {@link #getEngine()}. */
  public LevelDbOptions setEngine(StorageEngine engine) {
    this.engine = engine;
    return this;
  }

  /**
   * Returns the size of LevelDB's write buffer (memtable) in bytes. A larger buffer increases the
   * recovery time after a crash and the disk space that must stay free.
   */
  public int getWriteBufferBytes() {
    return writeBufferBytes;
  }

  /** Sets {@link #getWriteBufferBytes()}. */
  public LevelDbOptions setWriteBufferBytes(int writeBufferBytes) {
    this.writeBufferBytes = writeBufferBytes;
    return this;
  }

  /**
   * Returns the size in bytes of the native engine's block cache, which is outside the Java heap.
   */
  public int getCacheBytes() {
    return cacheBytes;
  }

  /** Sets {@link #getCacheBytes()}. */
  public LevelDbOptions setCacheBytes(int cacheBytes) {
    this.cacheBytes = cacheBytes;
    return this;
  }

  /** Returns the maximum bytes of entries that share one fsync. A larger write is synced alone. */
  public int getBatchBytesMax() {
    return batchBytesMax;
  }

  /** Sets {@link #getBatchBytesMax()}. */
  public LevelDbOptions setBatchBytesMax(int batchBytesMax) {
    this.batchBytesMax = batchBytesMax;
    return this;
  }

  /** Returns the maximum number of writes, across all groups, that share one fsync. */
  public int getBatchWritesMax() {
    return batchWritesMax;
  }

  /** Sets {@link #getBatchWritesMax()}. */
  public LevelDbOptions setBatchWritesMax(int batchWritesMax) {
    this.batchWritesMax = batchWritesMax;
    return this;
  }

  /**
   * Returns the free disk space in bytes below which members stop appending entries. They resume at
   * one eighth above this threshold.
   *
   * <p>Terms, votes and truncations are still written down to a floor of sixteen write buffers plus
   * 64 MiB. Below the floor nothing is written to LevelDB, because the native engine uses
   * memory-mapped files and a full disk would crash the process with SIGBUS. The effective
   * threshold is at least 32 MiB above the floor.
   */
  public long getFreeSpaceBytesMin() {
    return freeSpaceBytesMin;
  }

  /** Sets {@link #getFreeSpaceBytesMin()}. */
  public LevelDbOptions setFreeSpaceBytesMin(long freeSpaceBytesMin) {
    this.freeSpaceBytesMin = freeSpaceBytesMin;
    return this;
  }

  /**
   * Returns the size in bytes that the directory may have, for a quota that its file system does
   * not report as free space. The disk budget then keeps the files below it, and appends stop when
   * less than {@link #getFreeSpaceBytesMin()}, or half of a smaller quota, remains. With the
   * default, 0, a member learns such a quota only from a failed write. Any other value is at least
   * 128 MiB.
   */
  public long getQuotaBytes() {
    return quotaBytes;
  }

  /** Sets {@link #getQuotaBytes()}. */
  public LevelDbOptions setQuotaBytes(long quotaBytes) {
    this.quotaBytes = quotaBytes;
    return this;
  }

  /**
   * Returns the directory into which the native library is unpacked. It must not be mounted noexec.
   * The default, null, selects the subdirectory {@code native} of {@link #getDirectory()}. If the
   * library cannot be loaded from there, the temporary directory and {@code ~/.hawtjni} are tried.
   * Only the setting of the first storage in a process applies, and the system property {@code
   * library.leveldbjni.path} takes precedence.
   */
  public String getNativeLibraryDirectory() {
    return nativeLibraryDirectory;
  }

  /** Sets {@link #getNativeLibraryDirectory()}. */
  public LevelDbOptions setNativeLibraryDirectory(String nativeLibraryDirectory) {
    this.nativeLibraryDirectory = nativeLibraryDirectory;
    return this;
  }

  /**
   * Returns whether log writes of 4 KiB or more bypass the page cache where that is supported,
   * which is the default. Turn it off on a file system that does not keep direct and buffered
   * writes to one file coherent, such as a network file system. The fsyncs are the same either way.
   */
  public boolean isDirectIo() {
    return directIo;
  }

  /** Sets {@link #isDirectIo()}. */
  public LevelDbOptions setDirectIo(boolean directIo) {
    this.directIo = directIo;
    return this;
  }

  /** Returns the settings for the internal components. */
  StorageSettings settings() {
    return new StorageSettings(
        engine != StorageEngine.JAVA,
        writeBufferBytes,
        cacheBytes,
        freeSpaceBytesMin,
        quotaBytes,
        nativeLibraryDirectory,
        journalSegmentBytes,
        (long) JournalSegment.RECENT * journalSegmentBytes,
        settleBytes,
        longRunBytes,
        directIo);
  }

  /** Returns how long closing waits for snapshot I/O. Only an unresponsive disk takes that long. */
  long snapshotsEndNanos() {
    return snapshotsEndNanos;
  }

  /** Sets {@link #snapshotsEndNanos()}; for tests. */
  LevelDbOptions snapshotsEndNanos(long nanos) {
    snapshotsEndNanos = nanos;
    return this;
  }

  /** Sets the size of a journal segment in bytes; for tests. */
  LevelDbOptions journalSegmentBytes(int bytes) {
    journalSegmentBytes = bytes;
    return this;
  }

  /** Sets how many bytes of journaled changes are collected for one LevelDB write; for tests. */
  LevelDbOptions settleBytes(int bytes) {
    settleBytes = bytes;
    return this;
  }

  /**
   * Sets the size from which a run stays in the journal and LevelDB stores only a pointer; for
   * tests.
   */
  LevelDbOptions longRunBytes(int bytes) {
    longRunBytes = bytes;
    return this;
  }
}
