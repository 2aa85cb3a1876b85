package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.examples.kv.PodNetwork.Answer;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The key-value server, which also stands for the others in changes of the membership. */
class RootPodsTest extends PodsContract {
  private static final long BOOTSTRAP_SECONDS = 8;

  RootPodsTest() {
    super("kv");
  }

  private URI url(String key) {
    return manifest.url("https", "http", "/kv/" + key);
  }

  private Answer put(String pod, String key, String value)
      throws IOException, InterruptedException {
    String token = network.token("write");
    return network.call(
        pod, url(key), "-X", "PUT", "--data-binary", value, "--oauth2-bearer", token);
  }

  @Override
  void awaitWrite(String pod, String key) throws IOException, InterruptedException {
    network.await(200, () -> put(pod, key, "of " + key));
  }

  @Override
  void awaitRead(String pod, String key) throws IOException, InterruptedException {
    String token = network.token("read");
    Answer read = network.await(200, () -> network.call(pod, url(key), "--oauth2-bearer", token));
    assertThat(read.text()).isEqualTo("of " + key);
  }

  @Test
  void pods_that_start_in_order_form_a_group_that_grows_to_five_and_shrinks_again()
      throws Exception {
    network.start("kv-0");
    awaitLiveButNotReady("kv-0");
    bootstrap("kv-1", "kv-2");
    awaitWrite("kv-2", "three");
    assertThat(network.call("kv-2", url("three")).status()).isEqualTo(401);

    for (String later : List.of("kv-3", "kv-4")) {
      network.start(later);
      awaitLiveButNotReady(later);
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
    bootstrap("kv-0", "kv-1", "kv-2");
    awaitWrite("kv-0", "first");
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
      awaitLiveButNotReady(pod);
    }
    // Nothing signals that no group was created, so allow the time that a bootstrap takes.
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(BOOTSTRAP_SECONDS);
    while (System.nanoTime() < end) {
      assertThat(put("kv-1", "second", "of a second group").status()).isEqualTo(503);
    }

    network.start("kv-0");
    awaitReady("kv-0");
    Answer added =
        network.raftctl("kv-0", "members", "add", "kv-1=kv-1.kv:7101", "kv-2=kv-2.kv:7101");
    assertThat(added.status()).as(added.text()).isZero();
    awaitRead("kv-2", "first");
  }
}
