package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import io.vertxraft.tools.harness.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Starts the previous release on directories of this one. It serves all data, and this release then
 * finds everything.
 */
@Tag("long")
@Tag("extended")
class RollbackIT extends ProcessStory {
  /** The paths of the acknowledged writes, which are also their values. */
  private final List<String> acknowledged = new ArrayList<>();

  private final String previous = PreviousRelease.server();

  @Test
  void a_plain_group_rolls_back() throws Exception {
    describe("n1", "n2", "n3");
    startAll();
    writeAroundSnapshot();

    assertRollsBack();
  }

  @Test
  void upgraded_hosts_roll_back() throws Exception {
    describe("n1", "n2", "n3");
    addArguments("--shards", "2");
    assertPreviousReleaseWorks();
    assertUpgradeFindsEverything();
    write();

    assertRollsBack();
  }

  @Test
  void a_new_host_rolls_back() throws Exception {
    describe("n1");
    addArguments("--shards", "2");
    startAll();
    write();

    assertRollsBack();
  }

  @Test
  void a_group_that_was_read_only_rolls_back() throws Exception {
    describe("n1", "n2", "n3");
    startAll();
    write();
    Await.until("read-only mode", () -> raftctl("read-only", "on", "--url", url()).code() == 0);
    snapshot();
    succeed("read-only", "off", "--url", url());
    write();

    assertRollsBack();
  }

  @Test
  void a_restored_group_rolls_back() throws Exception {
    describe("n1");
    startAll();
    write();
    String backup = directory.resolve("backup.zip").toString();
    succeed("backup", backup, "--url", url());
    stopAll();
    Files.move(Path.of(data("n1")), directory.resolve("lost"));
    describe("n1", "n2", "n3");
    addArguments("--cluster-id", "restored");
    for (String id : arguments.keySet()) {
      succeed(
          "restore",
          backup,
          data(id),
          "--cluster-id=restored",
          "--group-id=default",
          "--node-id=" + id,
          "--member=n1,n2,n3");
    }
    assertRollsBack();

    write();

    assertRollsBack();
  }

  @Test
  void a_force_recovered_group_and_its_new_member_roll_back() throws Exception {
    describe("n1", "n2", "n3");
    startAll();
    writeAroundSnapshot();
    stopAll();
    Files.move(Path.of(data("n2")), directory.resolve("lost"));
    String[] joiner = arguments.remove("n2");
    arguments.remove("n3");
    String seen = succeed("storage", "force-members", data("n1"), "--json");
    String sentence = new JsonObject(seen).getString("sentence");
    succeed("storage", "force-members", data("n1"), "--confirm", sentence);
    assertRollsBack();

    arguments.put("n2", joiner);
    start("n2");
    succeed("members", "add", "n2=127.0.0.1:" + peerPort("n2"), "--url", url());
    write();

    assertRollsBack();
  }

  /** Runs the previous release on the same directories, and leaves this one running. */
  private void assertRollsBack() throws IOException {
    assertPreviousReleaseWorks();
    assertUpgradeFindsEverything();
  }

  private void assertPreviousReleaseWorks() throws IOException {
    stopAll();
    for (String id : arguments.keySet()) {
      running.put(
          id, ChildProcess.ofRelease(previous, directory, httpPorts.get(id), arguments.get(id)));
    }
    assertServesEverything();
    write();
  }

  private void assertUpgradeFindsEverything() throws IOException {
    stopAll();
    startAll();
    assertServesEverything();
  }

  private void assertServesEverything() throws IOException {
    for (ChildProcess member : running.values()) {
      member.awaitHealthy();
      for (String path : acknowledged) {
        assertThat(served(() -> member.http().get(path)).text()).isEqualTo(path);
      }
    }
  }

  private void write() throws IOException {
    for (int i = 0; i < 5; i++) {
      String path = "/kv/key-" + acknowledged.size();
      assertThat(served(() -> running.get("n1").http().put(path, path)).status()).isEqualTo(200);
      acknowledged.add(path);
    }
  }

  private void writeAroundSnapshot() throws IOException {
    write();
    snapshot();
    write();
    assertServesEverything();
  }

  private void snapshot() throws IOException {
    assertServesEverything();
    for (ChildProcess member : running.values()) {
      member.await(
          "a snapshot",
          () -> member.http().call("POST", "/admin/snapshot", new byte[0]).status() == 200);
    }
  }

  private void stopAll() {
    killAll();
    running.clear();
  }

  private String url() {
    return "http://127.0.0.1:" + httpPorts.get("n1") + "/raft";
  }

  private static String succeed(String... words) throws Exception {
    Done done = raftctl(words);
    assertThat(done.code()).as(done.text()).isZero();
    return done.text();
  }
}
