package io.vertxraft.examples.kv;

import io.vertxraft.tools.harness.Await;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Clients that write keys of their own, at one running member after the other, until they stop. */
final class SteadyWriters implements AutoCloseable {
  private static final int MORE = 50;

  private final Map<String, ChildProcess> running;
  private final Queue<String> acknowledged = new ConcurrentLinkedQueue<>();
  private final List<Future<?>> writers = new ArrayList<>();
  private final ExecutorService clients;
  private volatile boolean writing = true;

  SteadyWriters(int count, Map<String, ChildProcess> running) {
    this.running = running;
    clients = Executors.newFixedThreadPool(count);
    for (int writer = 0; writer < count; writer++) {
      String name = String.format(Locale.ROOT, "/kv/w%d-", writer);
      writers.add(clients.submit(() -> write(name)));
    }
  }

  private void write(String name) {
    for (int n = 0; writing; n++) {
      String key = name + n;
      List<ChildProcess> members = List.copyOf(running.values());
      try {
        if (members.get(n % members.size()).http().put(key, key).status() == 200) {
          acknowledged.add(key);
        }
      } catch (IOException gone) {
        ChildProcess.pause();
      }
    }
  }

  /** Waits until the group has taken some more writes. */
  void awaitMore() {
    int before = acknowledged.size();
    Await.value(MORE + " more writes", () -> acknowledged.size() - before, more -> more >= MORE);
  }

  /** Ends the writing; the keys that were acknowledged, each of which is its own value. */
  Queue<String> stop() throws Exception {
    writing = false;
    for (Future<?> writer : writers) {
      writer.get(Await.TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }
    return acknowledged;
  }

  @Override
  public void close() {
    writing = false;
    clients.shutdownNow();
  }
}
