package io.vertxraft.runtime.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.RaftStatus;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AttributesTest {
  private final Attributes attributes = new Attributes();

  @Test
  void attributesSurviveTheStatusJsonAndCanBeRemoved() {
    attributes.put("a", "1");
    attributes.put("b", "2");
    attributes.put("a", null);

    RaftStatus sent = new RaftStatus().setAttributes(attributes.all());
    assertThat(new RaftStatus(sent.toJson()).getAttributes()).isEqualTo(Map.of("b", "2"));
  }

  @Test
  void theirNumberAndSizeAreBounded() {
    for (int i = 0; i < 32; i++) {
      attributes.put("a" + i, "x");
    }

    assertThatThrownBy(() -> attributes.put("more", "x")).hasMessageContaining("limit of 32");
    assertThatThrownBy(() -> attributes.put("a0", "x".repeat(2_000))).hasMessageContaining("2002");
    assertThat(attributes.all()).hasSize(32).containsEntry("a0", "x");
  }
}
