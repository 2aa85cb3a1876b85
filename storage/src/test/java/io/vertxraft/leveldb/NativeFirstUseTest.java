package io.vertxraft.leveldb;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.leveldb.impl.engine.Engine;
import io.vertxraft.leveldb.impl.engine.NativeEngine;
import io.vertxraft.tools.harness.Launcher;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import org.iq80.leveldb.ReadOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Two databases of one JVM make their first calls to the native library at the same moment. */
@Tag("long")
@EnabledOnOs(OS.LINUX)
class NativeFirstUseTest {
  private static final int ROUNDS = 40;

  @TempDir Path directory;

  /** Runs each round in a new class loader, which loads its own copy of the library. */
  public static final class Probe {
    private static final AtomicInteger ARRIVALS = new AtomicInteger();
    private static final BiPredicate<byte[], byte[]> ALL = (key, value) -> true;

    public static void main(String[] args) throws Exception {
      for (int round = 0; round < ROUNDS; round++) {
        try (URLClassLoader loader = TestLog.isolatedLoader()) {
          loader
              .loadClass(Probe.class.getName())
              .getMethod("round", Path.class)
              .invoke(null, Path.of(args[0], "round-" + round));
        }
      }
    }

    public static void round(Path home) throws Exception {
      // Loading a class between the barrier and the call would separate the threads.
      Class.forName(ReadOptions.class.getName());
      for (String name :
          List.of("NativeDB$DBJNI", "NativeOptions", "NativeReadOptions", "NativeSlice")) {
        Class.forName("org.fusesource.leveldbjni.internal." + name);
      }
      FutureTask<Void> other = new FutureTask<>(() -> use(home.resolve("a")));
      new Thread(other).start();
      use(home.resolve("b"));
      other.get();
    }

    private static Void use(Path path) throws Exception {
      Files.createDirectories(path);
      meet(1);
      try (Engine engine = NativeEngine.open(path, true, 1 << 16, 1 << 16)) {
        meet(2);
        engine.scan(new byte[1], false, false, ALL);
        meet(3);
        engine.write(batch -> batch.put(new byte[1], new byte[] {7}));
        System.out.println("read " + engine.get(new byte[1])[0]);
      }
      return null;
    }

    /** Spins, because waking a thread takes longer than the calls that are to overlap. */
    private static void meet(int step) {
      ARRIVALS.incrementAndGet();
      while (ARRIVALS.get() < 2 * step) {
        Thread.onSpinWait();
      }
    }
  }

  /** With its JNI checks, the JVM aborts as soon as a thread uses a local reference of another. */
  @Test
  void theJvmDoesNotCrash() throws Exception {
    List<String> options =
        List.of("-Xcheck:jni", "-XX:-CreateCoredumpOnCrash", "-Djava.io.tmpdir=" + directory);

    Launcher.Result result =
        TestLog.jvm(Probe.class, options)
            .arguments(directory.toString())
            .run(Duration.ofMinutes(3));

    assertThat(result.output().lines().filter(line -> line.contains("FATAL"))).isEmpty();
    assertThat(result.exitCode()).as(result.output()).isZero();
    assertThat(result.output().split("read 7", -1)).hasSize(2 * ROUNDS + 1);
  }
}
