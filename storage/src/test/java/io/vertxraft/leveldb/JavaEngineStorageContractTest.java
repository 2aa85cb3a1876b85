package io.vertxraft.leveldb;

import io.vertxraft.spi.RaftStorage;
import io.vertxraft.testkit.storage.StorageContract;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class JavaEngineStorageContractTest extends StorageContract {
  @TempDir Path directory;

  @Override
  protected RaftStorage newStorage(String place) {
    return LevelDbStorage.create(
        TestLog.options(directory.resolve(place)).setEngine(StorageEngine.JAVA));
  }
}
