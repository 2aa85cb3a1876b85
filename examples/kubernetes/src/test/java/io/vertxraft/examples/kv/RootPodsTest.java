package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.examples.kv.PodNetwork.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members with the options of the manifest live through what happens to pods. */
@Tag("root")
class RootPodsTest {
  private static final List<String> FOUNDERS = List.of("kv-0", "kv-1", "kv-2");
  private static final long BOOTSTRAP_SECONDS = 8;

  @TempDir static Path secrets;
  @TempDir Path directory;
  private PodNetwork network;

  @BeforeAll
  static void createSecrets() throws Exception {
    PodNetwork.assumePossible();
    Secrets.create(secrets, Path.of("README.md"));
    assertThat(secrets.resolve("server").toFile().list())
        .containsExactlyInAnyOrderElementsOf(Secrets.serverFiles(Path.of("README.md")));
  }

  @BeforeEach
  void start() throws Exception {
    network = new PodNetwork(Manifest.forFirstStart(), directory, secrets);
  }

  @AfterEach
  void stop() throws Exception {
    if (network != null) {
      network.close();
    }
  }

  private void awaitReady(String pod) throws IOException, InterruptedException {
    network.await(200, () -> network.get(pod, "/health"));
  }

  private void awaitWrite(String pod, String key) throws IOException, InterruptedException {
    network.await(200, () -> network.put(pod, key, "of " + key));
  }

  private void awaitRead(String pod, String key) throws IOException, InterruptedException {
    Answer read = network.await(200, () -> network.read(pod, key));
    assertThat(read.text()).isEqualTo("of " + key);
  }

  @Test
  void pods_that_start_in_order_form_a_group_that_grows_to_five_and_shrinks_again()
      throws Exception {
    network.start("kv-0");
    network.await(200, () -> network.get("kv-0", "/health/live"));
    assertThat(network.get("kv-0", "/health").status()).isEqualTo(503);
    network.start("kv-1");
    awaitReady("kv-0");
    network.start("kv-2");
    awaitReady("kv-2");
    awaitWrite("kv-2", "three");
    assertThat(network.get("kv-2", "/kv/three").status()).isEqualTo(401);
    assertThat(network.get("kv-2", "/raft/api/v1/state").status()).isEqualTo(401);
    network.apply(Manifest.read());

    for (String later : List.of("kv-3", "kv-4")) {
      network.start(later);
      network.await(200, () -> network.get(later, "/health/live"));
      assertThat(network.get(later, "/health").status()).isEqualTo(503);
    }
    Answer added =
        network.raftctl("kv-0", "members", "add", "kv-3=kv-3.kv:7101", "kv-4=kv-4.kv:7101");
    assertThat(added.status()).as(added.text()).isZero();
    awaitReady("kv-4");
    awaitRead("kv-4", "three");

    Answer removed = network.raftctl("kv-0", "members", "remove", "kv-3", "kv-4");
    assertThat(removed.status()).as(removed.text()).isZero();
    network.stop("kv-4");
    network.stop("kv-3");
    // Two of three decide; of five they would not.
    network.kill("kv-2");
    awaitWrite("kv-0", "three-again");
  }

  @Test
  void after_scaling_down_to_one_an_empty_majority_waits_to_be_added() throws Exception {
    List<String> emptied = List.of("kv-1", "kv-2");
    for (String pod : FOUNDERS) {
      network.start(pod);
    }
    for (String pod : FOUNDERS) {
      awaitReady(pod);
    }
    awaitWrite("kv-0", "first");
    network.apply(Manifest.read());
    network.await(0, () -> network.raftctl("kv-0", "members", "remove", "kv-1", "kv-2"));

    network.kill("kv-0");
    for (String pod : emptied) {
      network.kill(pod);
      network.emptyVolume(pod);
    }
    for (String pod : emptied) {
      network.start(pod);
    }
    for (String pod : emptied) {
      network.await(200, () -> network.get(pod, "/health/live"));
    }
    // Nothing signals that no group was created, so allow the time that a bootstrap takes.
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(BOOTSTRAP_SECONDS);
    while (System.nanoTime() < end) {
      assertThat(network.put("kv-1", "second", "of a second group").status()).isEqualTo(503);
    }

    network.start("kv-0");
    awaitReady("kv-0");
    Answer added =
        network.raftctl("kv-0", "members", "add", "kv-1=kv-1.kv:7101", "kv-2=kv-2.kv:7101");
    assertThat(added.status()).as(added.text()).isZero();
    awaitRead("kv-2", "first");
  }

  @Test
  void pods_come_back_at_other_addresses_and_one_of_them_with_an_empty_volume() throws Exception {
    for (String pod : FOUNDERS) {
      network.start(pod);
    }
    awaitWrite("kv-0", "first");
    for (String pod : FOUNDERS) {
      awaitReady(pod);
    }
    network.apply(Manifest.read());

    for (String pod : FOUNDERS) {
      network.stop(pod);
      network.start(pod);
      awaitReady(pod);
    }
    awaitRead("kv-2", "first");

    for (String pod : FOUNDERS) {
      network.kill(pod);
    }
    for (String pod : FOUNDERS) {
      network.start(pod);
    }
    awaitWrite("kv-1", "second");

    network.stop("kv-1");
    network.emptyVolume("kv-1");
    network.start("kv-1");
    awaitReady("kv-1");
    network.await(0, () -> network.raftctl("kv-0", "status"));
    // The new disk counts: without it, nobody could decide.
    network.kill("kv-2");
    awaitWrite("kv-0", "third");
    awaitRead("kv-1", "first");
  }
}
