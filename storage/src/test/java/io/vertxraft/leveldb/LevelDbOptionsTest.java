package io.vertxraft.leveldb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonObject;
import io.vertxraft.spi.GroupIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class LevelDbOptionsTest {
  @Test
  void optionsSurviveJson() {
    LevelDbOptions options =
        new LevelDbOptions()
            .setDirectory("/data")
            .setEngine(StorageEngine.JAVA)
            .setWriteBufferBytes(1_000_000)
            .setCacheBytes(2_000_000)
            .setBatchBytesMax(3_000)
            .setBatchWritesMax(4)
            .setFreeSpaceBytesMin(5)
            .setQuotaBytes(6_000_000_000L)
            .setNativeLibraryDirectory("/lib");
    JsonObject json = options.toJson();
    assertThat(json.size()).isEqualTo(10);
    assertThat(new LevelDbOptions(new JsonObject().put("engine", "java")).getEngine())
        .isEqualTo(StorageEngine.JAVA);
    assertThat(new LevelDbOptions(json).toJson()).isEqualTo(json);
    assertThat(new LevelDbOptions(options).toJson()).isEqualTo(json);
    assertThat(new LevelDbOptions(new JsonObject()).toJson())
        .isEqualTo(new LevelDbOptions().toJson());
  }

  @Test
  void theDirectoryMayBeAUrl(@TempDir Path parent) {
    Path directory = parent.resolve("my data");
    LevelDbStorage storage =
        LevelDbStorage.create(new LevelDbOptions().setDirectory(directory.toUri().toString()));

    storage.open(new GroupIdentity("c", "g", "n1"), Runnable::run).await();
    storage.close().await();

    assertThat(directory).isNotEmptyDirectory();
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "a name cannot contain a colon")
  void aUrlWhoseLiteralNameHoldsDataIsNotOpened() throws IOException {
    Path wrong = Files.createTempFile(Path.of(""), "file:", "");
    LevelDbStorage storage =
        LevelDbStorage.create(new LevelDbOptions().setDirectory(wrong.toString()));
    try {
      assertThatThrownBy(storage.open(new GroupIdentity("c", "g", "n1"), Runnable::run)::await)
          .hasMessageContaining("'" + wrong.toAbsolutePath() + "', which holds data");
      assertThatThrownBy(storage.catalog("c", "n1", Runnable::run)::await)
          .hasMessageContaining("'" + wrong.toAbsolutePath() + "', which holds data");
    } finally {
      storage.close().await();
      Files.delete(wrong);
    }
    assertThat(Path.of(wrong.toString().substring("file:".length()))).doesNotExist();
  }

  @Test
  void aMistakeIsNamedWithItsValueAndRange() {
    assertThatThrownBy(() -> LevelDbStorage.create(new LevelDbOptions()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("directory is missing");
    LevelDbOptions options = new LevelDbOptions().setDirectory("d").setBatchWritesMax(0);
    assertThatThrownBy(options::validate)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("batchWritesMax is 0; expected 1 to 1000000");
  }
}
