package io.vertxraft.app.impl.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.app.AppConsoleOptions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The checks of a console beyond loopback; nothing listens here. */
class ConsoleExposureTest {
  private static AppConsoleOptions on(String host) {
    return new AppConsoleOptions().setHost(host);
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "127.0.0.2", "::1", "localhost"})
  void loopbackNeedsNoCredentials(String host) {
    ConsoleServer.requireProtectedActions(on(host).setActions(true));

    assertThat(ConsoleServer.warnings(on(host))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.0.0.0", "::", "192.0.2.1", "127.example"})
  void anotherAddressWarnsUntilItHasCredentialsAndTls(String host) {
    AppConsoleOptions options = on(host).setActions(true);

    assertThat(ConsoleServer.warnings(options).toString()).contains("set console.credentials");
    assertThatThrownBy(() -> ConsoleServer.requireProtectedActions(options))
        .hasMessageContaining("anyone could remove members");
    ConsoleServer.requireProtectedActions(options.setCredentials("file"));
    assertThat(ConsoleServer.warnings(options).toString()).contains("without TLS");
    assertThat(ConsoleServer.warnings(options.setTlsCert("cert").setTlsKey("key"))).isEmpty();
  }
}
