package io.vertxraft.impl.net;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullAndEmptySource;
import org.junit.jupiter.params.provider.ValueSource;

class HostsTest {
  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "127.9.9.9", "::1", "[::1]", "0:0:0:0:0:0:0:1", "LOCALHOST"})
  void loopback_is_recognized_in_every_spelling(String host) {
    assertThat(Hosts.isLoopback(host)).isTrue();
  }

  @ParameterizedTest
  @NullAndEmptySource
  @ValueSource(
      strings = {"0.0.0.0", "::", "192.0.2.1", "127.example", "127.0.0.256", "[::1", "a:b"})
  void nothing_else_is_loopback(String host) {
    assertThat(Hosts.isLoopback(host)).isFalse();
  }
}
