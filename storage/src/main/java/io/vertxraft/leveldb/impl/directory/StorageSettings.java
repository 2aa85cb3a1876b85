package io.vertxraft.leveldb.impl.directory;

/**
 * The settings of the storage's internal components.
 *
 * @param nativeEngine whether to use leveldbjni, which must be loaded, or the Java engine
 * @param writeBufferBytes the size of LevelDB's memtable
 * @param cacheBytes the size of LevelDB's block cache
 * @param freeSpaceBytesMin the free disk space that appends require
 * @param quotaBytes the size that the directory may have; 0 if none is stated
 * @param nativeLibraryDirectory where the native library is unpacked; null for the default
 * @param journalSegmentBytes the size of a journal segment
 * @param journalBytes the typical size of the journal
 * @param settleBytes how many bytes of journaled changes are collected for one LevelDB write
 * @param longRunBytes the size from which a run stays in the journal and LevelDB stores only a
 *     pointer
 * @param directIo whether the journal may bypass the page cache
 */
public record StorageSettings(
    boolean nativeEngine,
    int writeBufferBytes,
    int cacheBytes,
    long freeSpaceBytesMin,
    long quotaBytes,
    String nativeLibraryDirectory,
    int journalSegmentBytes,
    long journalBytes,
    int settleBytes,
    int longRunBytes,
    boolean directIo) {
  /** The default of {@code freeSpaceBytesMin}. */
  public static final long DEFAULT_FREE_SPACE_BYTES_MIN = 512L * 1024 * 1024;
}
