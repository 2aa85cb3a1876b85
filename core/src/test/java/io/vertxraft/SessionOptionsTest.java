package io.vertxraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Test;

class SessionOptionsTest {
  @Test
  void theAliasOfTheSessionTimeoutIsReadButNotWritten() {
    SessionOptions options = new SessionOptions(JsonObject.of("sessionTimeoutMs", 5_000));

    assertThat(options.toJson().getMap())
        .containsEntry("keptMs", 5_000L)
        .doesNotContainKey("sessionTimeoutMs");
  }

  @Test
  void theOptionTogetherWithItsAliasIsRefused() {
    JsonObject both = JsonObject.of("keptMs", 900, "sessionTimeoutMs", 5_000);

    assertThatThrownBy(() -> new SessionOptions(both)).hasMessageContaining("the same option");
  }
}
