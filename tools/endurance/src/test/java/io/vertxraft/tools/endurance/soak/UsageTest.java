package io.vertxraft.tools.endurance.soak;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class UsageTest {
  @Test
  void a_steady_leak_is_reported() {
    Usage usage = new Usage();
    for (int round = 0; round < 30; round++) {
      usage.add(Usage.Resource.THREADS, 30 + round);
      usage.add(Usage.Resource.DESCRIPTORS, 100);
    }

    assertThat(usage.growing()).containsExactly("39, 49 and 59 threads");
  }

  @Test
  void a_log_that_grows_until_it_is_compacted_has_levelled_off() {
    Usage usage = new Usage();
    for (int round = 0; round < 30; round++) {
      usage.add(Usage.Resource.DISK, round < 10 ? 40L * round : 400 + 60 * (round % 6));
    }

    assertThat(usage.peaks()).containsExactly("360, 700 and 700 MiB on disk");
    assertThat(usage.growing()).isEmpty();
  }
}
