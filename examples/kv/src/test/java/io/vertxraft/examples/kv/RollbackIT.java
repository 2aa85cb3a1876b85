package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vertx.core.json.JsonObject;
import io.vertxraft.examples.harness.Await;
import io.vertxraft.examples.harness.Baselines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Starts every earlier release on directories of this one. Each serves all data or refuses the
 * directories, and this release then finds everything.
 */
@Tag("long")
@Tag("extended")
class RollbackIT extends ProcessStory {
  private static final List<String> RELEASES = Baselines.commits();

  /** The first release with format 8 and the registry of hosts. */
  private static final String FORMAT_8 = "ff52ea22";

  /** The paths of the acknowledged writes, which are also their values. */
  private final List<String> acknowledged = new ArrayList<>();

  @BeforeAll
  static void requireServers() {
    for (String release : RELEASES) {
      assumeTrue(
          Files.isRegularFile(EarlierRelease.server(release)),
          "the server of " + release + " is missing: run .ci/run --extended old-servers");
    }
  }

  @Test
  void a_plain_group_returns_to_every_release_that_knows_its_members() throws Exception {
    describe("n1", "n2", "n3");
    startAll();
    writeAroundSnapshot();

    assertWorksSince("bac874ae");
  }

  @Test
  void upgraded_hosts_return_to_every_release_with_hosts() throws Exception {
    describe("n1", "n2", "n3");
    addArguments("--shards", "2");
    assertWorksWith("9bddcff8");
    assertUpgradeFindsEverything();
    write();

    assertWorksSince("9bddcff8");
  }

  @Test
  void a_host_with_a_registry_returns_only_to_releases_with_one() throws Exception {
    describe("n1");
    addArguments("--shards", "2");
    startAll();
    write();
    stopAll();

    for (String release : List.of("9bddcff8", "4886cf37")) {
      ChildProcess server = startEarlier(release, "n1", arguments.get("n1"));
      assertThat(server.awaitExit()).as(release).isNotZero();
      assertThat(server.output()).as(release).contains("the stored host record has version 2");
    }
    for (String release : Baselines.since(FORMAT_8)) {
      assertWorksWith(release);
    }

    assertUpgradeFindsEverything();
  }

  @Test
  void a_group_that_was_read_only_keeps_its_data_under_a_release_that_cannot_load_it()
      throws Exception {
    describe("n1", "n2", "n3");
    startAll();
    write();
    Await.until("read-only mode", () -> raftctl("read-only", "on", "--url", url()).code() == 0);
    snapshot();
    succeed("read-only", "off", "--url", url());
    write();
    stopAll();

    for (String id : arguments.keySet()) {
      startEarlier("bac874ae", id, arguments.get(id)).awaitOutput("has format version 3");
    }

    for (String release : Baselines.since("9bddcff8")) {
      assertWorksWith(release);
    }
    assertUpgradeFindsEverything();
  }

  @Test
  void a_restored_group_returns_only_to_releases_with_format_8() throws Exception {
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
    assertWorksSince(FORMAT_8);

    write();

    assertWorksSince(FORMAT_8);
  }

  @Test
  void a_force_recovered_group_and_its_new_member_return_only_to_releases_with_format_8()
      throws Exception {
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
    assertWorksSince(FORMAT_8);

    arguments.put("n2", joiner);
    start("n2");
    succeed("members", "add", "n2=127.0.0.1:" + peerPort("n2"), "--url", url());
    write();

    assertWorksSince(FORMAT_8);
  }

  /** Runs the releases in turn on the same directories, and leaves this one running. */
  private void assertWorksSince(String firstWorking) throws Exception {
    for (String release : RELEASES) {
      if (Baselines.since(firstWorking).contains(release)) {
        assertWorksWith(release);
      } else {
        stopAll();
        for (String id : arguments.keySet()) {
          assertRefuses(release, id);
        }
      }
    }
    assertUpgradeFindsEverything();
  }

  private void assertWorksWith(String release) throws IOException {
    stopAll();
    for (String id : arguments.keySet()) {
      startEarlier(release, id, arguments.get(id));
    }
    assertServesEverything();
    write();
  }

  private void assertUpgradeFindsEverything() throws IOException {
    stopAll();
    startAll();
    assertServesEverything();
  }

  private void assertRefuses(String release, String id) throws Exception {
    Map<Path, Integer> before = files(id);
    // Not every release knows the flags after --data, and the format is checked before the owner.
    ChildProcess server = startEarlier(release, id, Arrays.copyOf(arguments.get(id), 8));

    assertThat(server.awaitExit()).as(release).isNotZero();
    assertThat(server.output()).as(release).contains("has formatVersion");
    assertThat(files(id)).as(release).isEqualTo(before);
    running.remove(id);
  }

  private ChildProcess startEarlier(String release, String id, String[] flags) throws IOException {
    String jar = EarlierRelease.server(release).toString();
    running.put(id, ChildProcess.ofRelease(jar, directory, httpPorts.get(id), flags));
    return running.get(id);
  }

  private Map<Path, Integer> files(String id) throws IOException {
    Map<Path, Integer> hashes = new TreeMap<>();
    try (Stream<Path> all = Files.walk(Path.of(data(id)))) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        hashes.put(file, Arrays.hashCode(Files.readAllBytes(file)));
      }
    }
    return hashes;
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
