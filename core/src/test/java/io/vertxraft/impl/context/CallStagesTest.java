package io.vertxraft.impl.context;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CallStagesTest {
  @ParameterizedTest
  @ValueSource(strings = {"ns 1 2 3", "ns 0 -1 999999999999999999"})
  void theStagesOfAnotherMemberArePassedOn(String message) {
    CallStages stages = new CallStages();

    stages.takeFrom(message);

    assertThat(stages.toMessage()).isEqualTo(message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "no leader", "ns 1 2", "ns 1 -2 3", "ns 1 2 9999999999999999999"})
  void anyOtherMessageIsIgnored(String message) {
    CallStages stages = new CallStages();

    stages.takeFrom(message);

    assertThat(stages.toMessage()).isEmpty();
  }

  @Test
  void withoutATracerTheReplyStaysEmpty() {
    CallStages stages = CallStages.begin(Runnable::run);

    stages.handling();
    stages.handled();
    stages.appended();
    stages.applied();
    stages.takeFrom("ns 1 2 3");

    assertThat(stages).isSameAs(CallStages.NONE);
    assertThat(stages.toMessage()).isEmpty();
  }
}
