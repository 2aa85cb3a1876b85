package io.vertxraft.leveldb;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.tools.harness.Await;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The log is also written without direct I/O, by choice or because the runtime lacks it. */
@Tag("long")
class DirectIoTest {
  private static final String WRITTEN = "entries read back: 40";

  @TempDir Path directory;

  @Test
  void aRuntimeWithoutJdkUnsupportedWritesThroughThePageCache() throws Exception {
    assertThat(write(true)).contains("impl.log.DirectIo ", WRITTEN);
  }

  @Test
  void directIoIsNotAttemptedWhenItIsSwitchedOff() throws Exception {
    assertThat(write(false)).contains(WRITTEN).doesNotContain("impl.log.DirectIo ");
  }

  /** Returns the output of the writer, including the classes that it has loaded. */
  private String write(boolean directIo) throws Exception {
    Process writer =
        TestLog.jvm(
                Writer.class, List.of("--limit-modules=java.base,java.logging", "-Xlog:class+load"))
            .arguments(directory.toString(), Boolean.toString(directIo))
            .startUnmanaged();
    String output = new String(writer.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(writer.waitFor(Await.TIMEOUT_MS, TimeUnit.MILLISECONDS)).isTrue();
    return String.join(
        "\n",
        output.lines().filter(line -> line.contains("DirectIo") || line.equals(WRITTEN)).toList());
  }

  /** Writes large entries, and reopens the storage. */
  static final class Writer {
    private Writer() {}

    public static void main(String[] arguments) throws Exception {
      JsonObject json = TestLog.options(Path.of(arguments[0])).toJson();
      LevelDbOptions options = new LevelDbOptions(json.put("directIo", arguments[1]));
      LevelDbStorage storage = LevelDbStorage.create(options);
      TestLog.await(TestLog.open(storage).write(TestLog.append(1, 40, 1, 5_000)));
      TestLog.await(storage.close());
      storage = LevelDbStorage.create(options);
      GroupStorage group = TestLog.open(storage);
      System.out.println("entries read back: " + TestLog.await(group.read(1, 40, 1 << 20)).size());
      TestLog.await(storage.close());
    }
  }
}
