package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Processes with the options of a manifest live through what happens to pods. */
@Tag("root")
abstract class PodsContract {
  final Manifest manifest;
  @TempDir Path directory;
  PodNetwork network;

  PodsContract(String name) {
    manifest = Manifest.read(name);
  }

  /** Stores something under a name, through a pod. */
  abstract void awaitWrite(String pod, String name) throws IOException, InterruptedException;

  /** Finds what {@link #awaitWrite} has stored. */
  abstract void awaitRead(String pod, String name) throws IOException, InterruptedException;

  @BeforeEach
  final void start() throws Exception {
    PodNetwork.assumePossible(manifest);
    Path secrets = directory.resolve("secrets");
    Secrets.create(secrets, manifest.instructions());
    assertThat(secrets.resolve("server").toFile().list())
        .containsExactlyInAnyOrderElementsOf(Secrets.serverFiles(manifest.instructions()));
    network = new PodNetwork(manifest, directory, secrets);
  }

  @AfterEach
  final void stop() throws Exception {
    if (network != null) {
      network.close();
    }
  }

  private String pod(int ordinal) {
    return manifest.pod(ordinal);
  }

  final List<String> initialPods() {
    return List.of(pod(0), pod(1), pod(2));
  }

  /** Starts the initial pods that are still missing, and creates the group. */
  final void bootstrap(String... missing) throws IOException, InterruptedException {
    for (String pod : missing) {
      network.start(pod);
    }
    network.await(0, () -> network.raftctl(pod(0), "bootstrap"));
    for (String pod : initialPods()) {
      awaitReady(pod);
    }
  }

  final void awaitReady(String pod) throws IOException, InterruptedException {
    network.await(200, () -> network.probe(pod, "readinessProbe"));
  }

  final void awaitLiveButNotReady(String pod) throws IOException, InterruptedException {
    network.await(200, () -> network.probe(pod, "livenessProbe"));
    assertThat(network.probe(pod, "readinessProbe").status()).isIn(0, 503);
  }

  @Test
  void a_pod_is_live_without_a_quorum_and_ready_with_one_until_it_stops() throws Exception {
    network.start(pod(0));
    awaitLiveButNotReady(pod(0));

    bootstrap(pod(1), pod(2));
    awaitWrite(pod(0), "first");
    URI state = manifest.probe("livenessProbe").resolve("/raft/api/v1/state");
    assertThat(network.call(pod(0), state).status()).isEqualTo(401);

    network.beginStop(pod(0));
    network.await(503, () -> network.probe(pod(0), "readinessProbe"));
  }

  @Test
  void pods_come_back_at_other_addresses_and_one_of_them_with_an_empty_volume() throws Exception {
    bootstrap(pod(0), pod(1), pod(2));
    awaitWrite(pod(0), "first");

    for (String pod : initialPods()) {
      network.stop(pod);
      network.start(pod);
      awaitReady(pod);
    }
    awaitRead(pod(2), "first");

    for (String pod : initialPods()) {
      network.kill(pod);
    }
    for (String pod : initialPods()) {
      network.start(pod);
    }
    awaitWrite(pod(1), "second");

    network.stop(pod(1));
    network.emptyVolume(pod(1));
    network.start(pod(1));
    awaitReady(pod(1));
    network.await(0, () -> network.raftctl(pod(0), "status"));
    // The new disk counts: without it, nobody could decide.
    network.kill(pod(2));
    awaitWrite(pod(0), "third");
    awaitRead(pod(1), "first");
  }
}
