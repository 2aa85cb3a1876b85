package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.app.AppConsoleOptions;
import io.vertxraft.coordination.CoordinationAccess;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.examples.cluster.ShopService;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ShopManifestTest extends ApplicationManifestContract {
  ShopManifestTest() {
    super("shop", ShopService.class);
  }

  private static CoordinationOptions options(Map<String, String> variables) {
    return CoordinationAccess.load(variables, Map.of(), ShopService.class.getClassLoader());
  }

  @Override
  Embedded load(Map<String, String> variables) {
    CoordinationOptions options = options(variables);
    return new Embedded(
        options.getRaft().setNodeId(options.getVoterId()).setMembers(options.getMembers()),
        options.getDirectory(),
        options.getTransport(),
        new AppConsoleOptions(options.getConsole()));
  }

  @Test
  void readiness_is_that_of_the_application() {
    assertThat(manifest.probe("readinessProbe"))
        .isEqualTo(manifest.url("http", "http", "/health/serving"));
  }

  @Test
  void the_node_has_a_client_certificate_and_an_event_bus_at_the_address_of_its_pod() {
    Map<String, String> variables = start(manifest, 0).variables();

    assertThat(options(variables).getClient().isTls()).isTrue();
    assertThat(variables)
        .containsEntry("EVENT_BUS_HOST", "192.0.2.1")
        .containsEntry("EVENT_BUS_PORT", String.valueOf(manifest.port("event-bus")));
  }
}
