package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.examples.kv.Http.Answer;
import io.vertxraft.tools.harness.Await;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Members are updated one after the other while clients write through a load balancer. */
@Tag("long")
class RollingRestartIT extends ProcessStory {
  private static final int WRITERS = 8;
  private static final List<String> IDS = List.of("n1", "n2", "n3");

  /** Where a load balancer sends requests: to members that said 200 when they were last asked. */
  private final Set<String> healthy = ConcurrentHashMap.newKeySet();

  private final Queue<String> failed = new ConcurrentLinkedQueue<>();
  private final AtomicInteger acknowledged = new AtomicInteger();
  private volatile boolean restarting = true;

  @Test
  void no_request_fails_while_all_members_are_restarted() throws Exception {
    // An outcome must not become unknown merely because the machine is slow. A follower waits two
    // heartbeat intervals for a former leader to answer forwarded writes.
    applyTimeoutMs = 30_000;
    describe(IDS.toArray(String[]::new));
    long heartbeatMs = Await.scaled(Duration.ofSeconds(1)).toMillis();
    addArguments(
        "--heartbeat-interval-ms", "" + heartbeatMs, "--election-timeout-ms", "" + 3 * heartbeatMs);
    startAll();
    healthy.addAll(IDS);
    ExecutorService clients = Executors.newCachedThreadPool();
    try {
      List<Future<?>> all = new ArrayList<>();
      all.add(clients.submit(this::checkHealth));
      for (int writer = 0; writer < WRITERS; writer++) {
        String key = "/kv/key-" + writer;
        all.add(clients.submit(() -> write(key)));
      }
      for (String id : IDS) {
        assertThat(running.get(id).terminate()).as("exit code of %s", id).isZero();
        start(id);
        running.get(id).awaitHealthy();
      }
      Await.value("enough writes", acknowledged::get, writes -> writes > WRITERS * IDS.size());
      restarting = false;
      for (Future<?> client : all) {
        client.get(Await.TIMEOUT_MS, TimeUnit.MILLISECONDS);
      }
    } finally {
      restarting = false;
      clients.shutdownNow();
    }

    assertThat(failed).as("beside %d acknowledged writes", acknowledged.get()).isEmpty();
  }

  private void checkHealth() {
    while (restarting) {
      for (String id : IDS) {
        try {
          if (running.get(id).http().get("/health").status() == 200) {
            healthy.add(id);
          } else {
            healthy.remove(id);
          }
        } catch (IOException notThere) {
          healthy.remove(id);
        }
      }
      ChildProcess.pause();
    }
  }

  /** Each value once, at one member after the other until one acknowledges it. */
  private void write(String key) {
    for (int value = 0; restarting; value++) {
      for (int turn = value; restarting && !isAcknowledged(key, value, turn); turn++) {
        ChildProcess.pause();
      }
    }
  }

  private boolean isAcknowledged(String key, int value, int turn) {
    List<String> members = List.copyOf(healthy);
    if (members.isEmpty()) {
      return false;
    }
    String id = members.get(turn % members.size());
    try {
      Answer answer = running.get(id).http().put(key, Integer.toString(value));
      if (answer.status() == 200) {
        acknowledged.incrementAndGet();
        return true;
      }
      // A slow health check may still route a request to a member that is stopping.
      if (!answer.text().contains(id + " is shutting down")) {
        failed.add(String.format(Locale.ROOT, "%s: %d %s", id, answer.status(), answer.text()));
      }
    } catch (ConnectException neverSent) {
      return false;
    } catch (IOException withoutAnswer) {
      failed.add(id + ": " + withoutAnswer);
    }
    return false;
  }
}
