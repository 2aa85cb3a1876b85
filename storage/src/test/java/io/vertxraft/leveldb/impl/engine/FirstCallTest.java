package io.vertxraft.leveldb.impl.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class FirstCallTest {
  private final FirstCall first = new FirstCall();

  private boolean runsAlone() throws IOException {
    return first.run(() -> Thread.holdsLock(first));
  }

  @Test
  void onlyTheFirstCallRunsAlone() throws IOException {
    assertThat(runsAlone()).isTrue();
    assertThat(runsAlone()).isFalse();
  }

  @Test
  void aFailedCallDoesNotCount() throws IOException {
    assertThatThrownBy(
            () ->
                first.run(
                    () -> {
                      throw new IOException("locked");
                    }))
        .hasMessage("locked");

    assertThat(runsAlone()).isTrue();
  }
}
