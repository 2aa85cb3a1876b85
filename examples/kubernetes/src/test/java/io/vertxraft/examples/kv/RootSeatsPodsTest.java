package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.examples.kv.PodNetwork.Answer;
import java.io.IOException;
import java.util.Map;

class RootSeatsPodsTest extends PodsContract {
  private static final Map<String, String> SEATS =
      Map.of("first", "A1", "second", "A2", "third", "A3");

  RootSeatsPodsTest() {
    super("seats");
  }

  private Answer put(String pod, String path) throws IOException, InterruptedException {
    return network.call(
        pod, manifest.url("http", "http", path), "-X", "PUT", "-H", "Buyer-Token: a-secret-token");
  }

  @Override
  void awaitWrite(String pod, String name) throws IOException, InterruptedException {
    String seat = "/api/seats/" + SEATS.get(name);
    network.await(
        200,
        () -> {
          put(pod, seat + "/hold");
          return put(pod, seat + "/purchase");
        });
  }

  @Override
  void awaitRead(String pod, String name) throws IOException, InterruptedException {
    Answer plan =
        network.await(200, () -> network.call(pod, manifest.url("http", "http", "/api/seats")));
    assertThat(plan.text()).contains("\"" + SEATS.get(name) + "\":\"SOLD\"");
  }
}
