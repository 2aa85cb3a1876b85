/**
 * Crash recovery: detects and repairs torn writes and corruption at startup.
 *
 * <p><b>LevelDB's files are verified before opening</b>, and compared with the {@code Watermark}. A
 * corrupt database is rebuilt from its intact data. That includes corruption among obsolete
 * records, because a compaction that fails on it ends all writes. A lenient open would leave holes,
 * and LevelDB's own repair resurrects deleted data.
 */
package io.vertxraft.leveldb.impl.recovery;
