package io.vertxraft.leveldb;

import io.vertxraft.spi.RaftStorage;
import io.vertxraft.testkit.storage.CatalogContract;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

class LevelDbCatalogContractTest extends CatalogContract {
  @TempDir Path directory;

  @Override
  protected RaftStorage newStorage(String place) {
    return LevelDbStorage.create(TestLog.options(directory.resolve(place)));
  }
}
