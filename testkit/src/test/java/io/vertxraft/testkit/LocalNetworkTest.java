package io.vertxraft.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.protocol.TimeoutNow;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.Transport;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LocalNetworkTest {
  private final LocalNetwork network = new LocalNetwork();
  private final Map<String, Transport.Endpoint> endpoints = new HashMap<>();
  private final List<String> heard = new ArrayList<>();

  @BeforeEach
  void join() {
    for (String id : List.of("n1", "n2", "n3")) {
      network
          .transport()
          .join(
              new GroupIdentity("c", "g", id),
              List.of(),
              Runnable::run,
              (from, message) -> heard.add(from + " to " + id))
          .onSuccess(endpoint -> endpoints.put(id, endpoint));
    }
  }

  /** Sends a message between all pairs of nodes, and returns the deliveries. */
  private List<String> talk() {
    heard.clear();
    for (String from : List.of("n1", "n2", "n3")) {
      for (String to : List.of("n1", "n2", "n3")) {
        if (!from.equals(to)) {
          endpoints.get(from).send(to, new TimeoutNow(1));
        }
      }
    }
    return heard;
  }

  @Test
  void aCutDropsMessagesInOneDirectionOnly() {
    assertThat(talk()).hasSize(6);

    network.cut("n1", "n2");

    assertThat(talk()).containsExactly("n1 to n3", "n2 to n1", "n2 to n3", "n3 to n1", "n3 to n2");
  }

  @Test
  void anIsolatedNodeNeitherSendsNorReceives() {
    network.isolate("n2");

    assertThat(talk()).containsExactly("n1 to n3", "n3 to n1");
  }

  @Test
  void aHealedNetworkLosesNothing() {
    network.isolate("n2");
    network.cut("n1", "n3");

    network.heal();

    assertThat(talk()).hasSize(6);
  }
}
