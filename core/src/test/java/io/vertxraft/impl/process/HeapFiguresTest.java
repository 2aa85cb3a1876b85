package io.vertxraft.impl.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.tools.harness.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The heap figures of a JVM that allocates nothing by itself, with each collector. */
class HeapFiguresTest {
  private static final int MIB = 1 << 20;

  @ParameterizedTest
  @ValueSource(strings = {"Serial", "Parallel", "G1", "Z"})
  void the_figures_show_new_data_at_once_and_no_garbage_after_a_requested_collection(
      String collector, @TempDir Path directory) throws IOException, InterruptedException {
    Path output = directory.resolve("output");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xms256m",
                "-Xmx256m",
                "-Xlog:gc",
                "-XX:+Use" + collector + "GC",
                "-cp",
                System.getProperty("java.class.path"),
                Idle.class.getName(),
                collector)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
      assertThat(process.exitValue()).as(Files.readString(output)).isZero();
      assertThat(output).content().contains("System.gc()");
    } finally {
      process.destroyForcibly();
    }
  }

  static final class Idle {
    private static final List<byte[]> DATA = new ArrayList<>();

    private Idle() {}

    private static void add(int mib) {
      for (int i = 0; i < 128 * mib; i++) {
        DATA.add(new byte[MIB / 128]);
      }
    }

    public static void main(String[] args) {
      Await.until(() -> ProcessWatch.use().collectorMs() >= 0);
      add(120);
      assertThat(ProcessWatch.use().heapUsedBytes()).isGreaterThan(120L * MIB);
      // Only a concurrent collector may not have finished a collection yet.
      if (!args[0].equals("Z")) {
        assertThat(JvmStatistics.read().heapLiveBytes()).isGreaterThan(40L * MIB);
      }

      DATA.subList(128 * 10, DATA.size()).clear();
      Await.until(
          () -> {
            FullCollections.request();
            return ProcessWatch.use().heapUsedBytes() < 40 * MIB;
          });
      Await.until(() -> JvmStatistics.read().heapLiveBytes() < 40 * MIB);
      assertThat(JvmStatistics.read().heapLiveBytes()).isGreaterThan(10L * MIB);
    }
  }
}
