package io.vertxraft.leveldb.impl.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.fusesource.leveldbjni.JniDBFactory;
import org.iq80.leveldb.CompressionType;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBIterator;
import org.iq80.leveldb.Options;
import org.iq80.leveldb.ReadOptions;
import org.iq80.leveldb.WriteBatch;
import org.iq80.leveldb.WriteOptions;

/**
 * LevelDB through leveldbjni. Using a closed iterator or batch crashes the JVM, so no handle leaves
 * this class.
 *
 * <p>The library looks up the fields of its options and slices when it first uses each class, and
 * keeps a local JNI reference in a global variable meanwhile. Two threads that do so at once crash
 * the JVM. So the first open, which also reads, and the first write each run alone.
 */
public final class NativeEngine implements Engine {
  private static final FirstCall FIRST_OPEN = new FirstCall();
  private static final FirstCall FIRST_WRITE = new FirstCall();

  private final DB db;

  NativeEngine(DB db) {
    this.db = db;
  }

  /**
   * Opens a database.
   *
   * @param create whether to create it if it has no CURRENT file
   * @throws CorruptionException if the database is too corrupt to pass it to the library
   */
  public static Engine open(Path directory, boolean create, int writeBufferBytes, int cacheBytes)
      throws IOException {
    // The library trusts footers and index blocks without a checksum, and aborts the process if
    // they declare an impossible size.
    for (Table table : new TableSet(directory, create).levels().all().toList()) {
      try (TableReader reader = new TableReader(directory, table)) {
        Object unused = reader.index();
      }
    }
    Options options =
        new Options()
            .createIfMissing(create)
            // Without it LevelDB silently skips corrupt parts of its log.
            .paranoidChecks(true)
            .verifyChecksums(true)
            // The library for macOS on arm64 has no Snappy.
            .compressionType(CompressionType.NONE)
            .writeBufferSize(writeBufferBytes)
            .cacheSize(cacheBytes);
    return FIRST_OPEN.run(
        () -> {
          Engine engine = new NativeEngine(JniDBFactory.factory.open(directory.toFile(), options));
          // The empty key precedes every table, so no file is read.
          byte[] unused = engine.get(new byte[0]);
          return engine;
        });
  }

  @Override
  public void write(Consumer<Batch> changes) throws IOException {
    try (WriteBatch batch = db.createWriteBatch()) {
      changes.accept(
          new Batch() {
            @Override
            public void put(byte[] key, byte[] value) {
              batch.put(key, value);
            }

            @Override
            public void delete(byte[] key) {
              batch.delete(key);
            }
          });
      FIRST_WRITE.run(() -> db.write(batch, new WriteOptions().sync(false)));
    }
  }

  @Override
  public byte[] get(byte[] key) {
    return db.get(key, new ReadOptions().verifyChecksums(true));
  }

  @Override
  public void scan(
      byte[] from, boolean orBefore, boolean fillCache, BiPredicate<byte[], byte[]> visitor)
      throws IOException {
    ReadOptions options = new ReadOptions().verifyChecksums(true).fillCache(fillCache);
    try (DBIterator iterator = db.iterator(options)) {
      iterator.seek(from);
      if (orBefore) {
        stepBackUnlessAt(iterator, from);
      }
      while (iterator.hasNext()) {
        Map.Entry<byte[], byte[]> record = iterator.next();
        if (!visitor.test(record.getKey(), record.getValue())) {
          return;
        }
      }
    }
  }

  /**
   * Ends with a seek, because this version of LevelDB repeats a record when an iterator turns
   * forward after a concurrent insertion. {@code hasPrev} and {@code peekPrev} turn too.
   */
  private static void stepBackUnlessAt(DBIterator iterator, byte[] key) {
    try {
      if (!iterator.hasNext()) {
        iterator.seekToLast();
        iterator.seek(iterator.peekNext().getKey());
      } else if (!Arrays.equals(iterator.peekNext().getKey(), key)) {
        iterator.seek(iterator.prev().getKey());
      }
    } catch (NoSuchElementException nothingBefore) {
      iterator.seek(key);
    }
  }

  @Override
  public void compact(byte[] from, byte[] to) {
    db.compactRange(from, to);
  }

  @Override
  public void close() throws IOException {
    db.close();
  }
}
