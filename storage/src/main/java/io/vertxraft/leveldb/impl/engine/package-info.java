/**
 * The two LevelDB engines and the file formats that they share. Internal.
 *
 * <p>{@link io.vertxraft.leveldb.impl.engine.NativeEngine} calls leveldbjni. {@link
 * io.vertxraft.leveldb.impl.engine.JavaEngine} implements the part of LevelDB that the storage
 * uses: bytewise key order, uncompressed tables, no filters and no explicit snapshots.
 *
 * <p>To avoid the native engine's SIGBUS on a full disk, the storage reserves free space instead of
 * patching native libraries for every platform. The Java engine writes the same format with
 * ordinary writes; {@code EngineTest} alternates both on one database. It is a minimal
 * implementation, because existing ports share leveldbjni's class names, need Guava, and either
 * ignore checksums or write {@code .ldb} tables that leveldbjni cannot find. Each change writes a
 * complete MANIFEST and then renames {@code CURRENT}, so a failed flush or compaction can be
 * retried.
 *
 * <p>The native library would abort the process on a table with a corrupt index. Such a database is
 * always recovered with the Java engine.
 */
package io.vertxraft.leveldb.impl.engine;
