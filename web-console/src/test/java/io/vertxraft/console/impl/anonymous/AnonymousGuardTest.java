package io.vertxraft.console.impl.anonymous;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.MultiMap;
import io.vertx.core.net.SocketAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AnonymousGuardTest {
  private final MultiMap headers = MultiMap.caseInsensitiveMultiMap();

  private static SocketAddress at(String address) {
    return SocketAddress.inetSocketAddress(new InetSocketAddress(address, 80));
  }

  @ParameterizedTest
  @CsvSource({"127.0.0.1, true", "::1, true", "192.0.2.1, false", "2001:db8::1, false"})
  void onlyLoopbackIsLocal(String address, boolean isLocal) {
    assertThat(AnonymousGuard.isLocal(at(address), headers)).isEqualTo(isLocal);
  }

  @Test
  void aDomainSocketIsLocalAndAnUnknownAddressIsNot() {
    assertThat(AnonymousGuard.isLocal(SocketAddress.domainSocketAddress("s"), headers)).isTrue();
    assertThat(AnonymousGuard.isLocal(null, headers)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"forwarded", "x-forwarded-for", "x-real-ip"})
  void aRequestOfAProxyIsNotLocal(String header) {
    assertThat(AnonymousGuard.isLocal(at("127.0.0.1"), headers.add(header, "127.0.0.1"))).isFalse();
  }
}
