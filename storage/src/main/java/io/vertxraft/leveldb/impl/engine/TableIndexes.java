package io.vertxraft.leveldb.impl.engine;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Verifies the footers and index blocks of a database's tables. The native library trusts both
 * without a checksum, and aborts the process if they declare an impossible size.
 */
public final class TableIndexes {
  private TableIndexes() {}

  /**
   * Returns the first corruption, or null. A missing or corrupt MANIFEST is left to the engine,
   * which reports it.
   */
  public static String corruption(Path database) throws IOException {
    Path manifest = LevelDbManifest.current(database);
    if (manifest == null) {
      return null;
    }
    for (Table table : LevelDbManifest.read(manifest).levels().all().toList()) {
      try (TableReader reader = new TableReader(database, table)) {
        Object unused = reader.index();
      } catch (CorruptionException e) {
        return e.getMessage();
      } catch (TableReader.CompressedException e) {
        // Its checksum is valid.
      }
    }
    return null;
  }
}
