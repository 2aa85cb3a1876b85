package io.vertxraft.runtime.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.RaftOptions;
import org.junit.jupiter.api.Test;

class CoreFactoryTest {
  private static final long MIB = 1 << 20;

  @Test
  void onlyASmallHeapShrinksTheLogCache() {
    RaftOptions options = new RaftOptions();

    assertThat(CoreFactory.logCacheBytes(options, 128 * MIB)).isEqualTo(8 * MIB);
    assertThat(CoreFactory.logCacheBytes(options, 1024 * MIB)).isEqualTo(32 * MIB);
    assertThat(CoreFactory.logCacheBytes(options, -1)).isEqualTo(32 * MIB);
  }
}
