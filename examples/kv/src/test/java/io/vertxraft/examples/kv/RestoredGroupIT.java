package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.examples.kv.Http.Answer;
import io.vertxraft.protocol.IndexGap;
import io.vertxraft.tools.harness.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Restores a backup as the runbook says, and loses a disk before all members have ever run. */
@Tag("long")
class RestoredGroupIT extends ProcessStory {
  private static final int WRITES = 50;

  /** The index of each acknowledged write, by its path, which is also its value. */
  private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();

  private final AtomicBoolean stopped = new AtomicBoolean();

  @Test
  void a_disk_that_is_lost_right_after_the_restore_loses_no_write() throws Exception {
    String backup = directory.resolve("backup.zip").toString();
    long lostIndex = backUpAndContinue(backup);
    restore(backup);
    start("n1");
    start("n2");
    CompletableFuture<Void> load = CompletableFuture.runAsync(this::writeUntilStopped);
    try {
      Await.until("writes", () -> acknowledged.size() >= WRITES);

      // Only n1 keeps the writes, and the late n3 and the empty n2 are a majority.
      running.remove("n1").kill();
      running.remove("n2").kill();
      Files.move(Path.of(data("n2")), directory.resolve("lost"));
      start("n2");
      start("n3");
      Await.until("n3 to campaign", () -> sampledStatus("n3").getRoleCause() != null);
      start("n1");
      int before = acknowledged.size();
      Await.until("writes after the loss", () -> acknowledged.size() >= before + WRITES);
      running.get("n2").awaitHealthy();
    } finally {
      stopped.set(true);
    }
    Await.result(load);

    assertThat(served(() -> running.get("n2").http().get("/kv/old")).text()).isEqualTo("backed up");
    for (Map.Entry<String, Long> write : acknowledged.entrySet()) {
      Answer read = served(() -> running.get("n2").http().get(write.getKey()));
      assertThat(read.text()).isEqualTo(write.getKey());
      assertThat(indexOf(read))
          .isEqualTo(write.getValue())
          .isGreaterThan(lostIndex + IndexGap.INDEXES_MIN / 2);
    }
  }

  /** Returns the index of a write that the backup lacks. */
  private long backUpAndContinue(String backup) throws Exception {
    describe("old");
    startAll();
    Http old = running.get("old").http();
    served(() -> old.put("/kv/old", "backed up"));
    Done done =
        raftctl("backup", backup, "--url", "http://127.0.0.1:" + httpPorts.get("old") + "/raft");
    assertThat(done.code()).as(done.text()).isZero();
    long index = indexOf(served(() -> old.put("/kv/old", "lost")));
    running.remove("old").kill();
    arguments.remove("old");
    return index;
  }

  private void restore(String backup) throws Exception {
    describe("n1", "n2", "n3");
    addArguments("--cluster-id", "restored");
    for (String id : arguments.keySet()) {
      Done done =
          raftctl(
              "restore",
              backup,
              data(id),
              "--cluster-id=restored",
              "--group-id=default",
              "--node-id=" + id,
              "--member=n1,n2,n3");
      assertThat(done.code()).as(done.text()).isZero();
    }
  }

  private void writeUntilStopped() {
    for (int i = 0; !stopped.get(); i++) {
      String path = "/kv/key-" + i;
      Answer answer =
          Await.value(
              "a write",
              () -> put(path),
              put -> stopped.get() || (put != null && put.status() == 200));
      if (answer != null && answer.status() == 200) {
        acknowledged.put(path, indexOf(answer));
      }
    }
  }

  /** Writes through n3 once it runs, so that a second history would be acknowledged. */
  private Answer put(String path) throws IOException {
    ChildProcess member = running.getOrDefault("n3", running.get("n1"));
    return member == null ? null : member.http().put(path, path);
  }

  private static long indexOf(Answer answer) {
    return Long.parseLong(answer.header("ETag").replace("\"", ""));
  }
}
