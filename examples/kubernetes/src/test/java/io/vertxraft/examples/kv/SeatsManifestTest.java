package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.app.AppAccess;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.examples.seats.SeatsService;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SeatsManifestTest extends ApplicationManifestContract {
  SeatsManifestTest() {
    super("seats", SeatsService.class);
  }

  @Override
  Embedded load(Map<String, String> variables) {
    RaftAppOptions options = AppAccess.load(variables);
    return new Embedded(
        options.getRaft(), options.getData(), options.getTransport(), options.getConsole());
  }

  @Test
  void readiness_is_that_of_the_member() {
    assertThat(manifest.probe("readinessProbe"))
        .isEqualTo(manifest.url("https", "operations", "/health/serving"));
  }
}
