package io.vertxraft.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Codec;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.impl.api.CoordinationImpl;
import io.vertxraft.coordination.impl.host.CoordinationHost;
import io.vertxraft.tools.harness.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Overloads a client and its voter in a JVM whose heap is a fraction of the data offered. */
@Tag("long")
class BoundedMemoryTest {
  private static final int CALLS = 1_000_000;
  private static final int LARGE_VALUES = 3_000;
  private static final int WATCHES = 40;

  @Test
  void tenTimesTheCallLimitAndWatchesThatNeverReadFitIntoASmallHeap(@TempDir Path directory)
      throws Exception {
    Path log = directory.resolve("output");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx320m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:+ExitOnOutOfMemoryError",
                "-cp",
                System.getProperty("java.class.path"),
                BoundedMemoryTest.class.getName())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
      assertThat(process.exitValue()).as(Files.readString(log)).isZero();
    } finally {
      process.destroyForcibly();
    }
  }

  public static void main(String[] args) {
    Vertx vertx = Vertx.vertx(new VertxOptions().setUseDaemonThread(true));
    CoordinationOptions options =
        new CoordinationOptions().setSessionTimeoutMs(120_000).setCallTimeoutMs(120_000);
    Coordination node =
        CoordinationImpl.owning(vertx, CoordinationHost.development(options, false));
    CoordinationLock lock = Outcomes.result(node.lock("l", 60_000));
    CoordinationMap<String, Buffer> map = node.map("m", Codec.string(), Codec.buffer());
    Map<String, Buffer> view = new ConcurrentHashMap<>();
    List<MapWatch<String, Buffer>> watches = new ArrayList<>();
    for (int i = 0; i < WATCHES; i++) {
      watches.add(map.watch().pause().handler(item -> view.put(item.key(), item.value())));
    }

    flood(vertx, map, CALLS, Buffer.buffer(new byte[400]));
    flood(vertx, map, LARGE_VALUES, Buffer.buffer(new byte[500_000]));
    // Without refusals, so that more than the heap passes through the log, the feed and the
    // watches.
    for (int i = 0; i < 400; i++) {
      Outcomes.result(map.put("k" + i % 10, Buffer.buffer(new byte[1_000_000])));
    }
    Outcomes.result(map.put("k0", Buffer.buffer("last")));
    watches.get(0).resume();

    Await.until(() -> Buffer.buffer("last").equals(view.get("k0")));
    assertThat(lock.isValid()).isTrue();
  }

  /** Calls without waiting; every call must either succeed or be refused for overload. */
  private static void flood(
      Vertx vertx, CoordinationMap<String, Buffer> map, int calls, Buffer value) {
    AtomicInteger pending = new AtomicInteger();
    AtomicReference<Throwable> failure = new AtomicReference<>();
    for (int i = 0; i < calls; i++) {
      pending.incrementAndGet();
      map.put("k" + i % 10, value)
          .onComplete(
              done -> {
                if (!(done.cause() instanceof CoordinationException refusal
                    && refusal.reason() == Reason.OVERLOADED)) {
                  failure.compareAndSet(null, done.cause());
                }
                pending.decrementAndGet();
              });
      if (i % 10_000 == 0) {
        // Results that wait for the test's own event loop are not the client's memory.
        Outcomes.result(vertx.timer(1));
      }
    }
    Await.until(() -> pending.get() == 0);
    assertThat(failure.get()).isNull();
  }
}
