package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.examples.kv.Http.Answer;
import io.vertxraft.tools.harness.Await;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A process that was paused does not know it, and must not answer from its old lease. */
@Tag("long")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGSTOP")
class PausedLeaderIT extends ProcessStory {
  private static final int READERS = 24;

  @Test
  void a_resumed_leader_serves_nothing_older_than_the_acknowledged_writes() throws Exception {
    describe("n1", "n2", "n3");
    startAll();
    for (int round = 1; round <= 3; round++) {
      String old = leader();
      ChildProcess leader = running.get(old);
      write(leader, "before " + round);
      List<ChildProcess> others = new ArrayList<>(running.values());
      others.remove(leader);

      leader.signal("STOP");
      ExecutorService clients = Executors.newFixedThreadPool(READERS);
      try {
        Map<String, List<Future<Answer>>> reads = askPaused(leader, clients);
        writeByOthers(others, "after " + round);
        leader.signal("CONT");

        for (var byName : reads.entrySet()) {
          for (Future<Answer> read : byName.getValue()) {
            Answer answer = read.get(Await.TIMEOUT_MS, TimeUnit.MILLISECONDS);
            assertThat(answer.status() + " " + answer.text())
                .as("%s from %s, which slept", byName.getKey(), old)
                .matches(String.format(Locale.ROOT, "(?s)200 after %d|50\\d .*", round));
          }
        }
      } finally {
        clients.shutdownNow();
      }
      leader.awaitHealthy();
    }
  }

  private static void write(ChildProcess member, String value) throws Exception {
    assertThat(served(() -> member.http().put("/kv/key", value)).status()).isEqualTo(200);
  }

  /** The requests are in the sockets of the paused process before the others have moved on. */
  private static Map<String, List<Future<Answer>>> askPaused(
      ChildProcess leader, ExecutorService clients) {
    Map<String, List<Future<Answer>>> reads = new LinkedHashMap<>();
    for (String consistency : List.of("linearizable", "lease")) {
      List<Future<Answer>> asked = new ArrayList<>();
      for (int i = 0; i < READERS / 2; i++) {
        asked.add(clients.submit(() -> leader.http().get("/kv/key?consistency=" + consistency)));
      }
      reads.put(consistency, asked);
    }
    return reads;
  }

  /** Through whoever is elected in the place of the paused one. */
  private static void writeByOthers(List<ChildProcess> others, String value) throws Exception {
    Await.response(
        "the acknowledgement of '" + value + "'",
        () -> {
          for (ChildProcess member : others) {
            if (member.http().put("/kv/key", value).status() == 200) {
              return true;
            }
          }
          return false;
        },
        acknowledged -> acknowledged);
  }
}
