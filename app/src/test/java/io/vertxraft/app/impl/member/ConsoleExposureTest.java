package io.vertxraft.app.impl.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonObject;
import io.vertxraft.app.AppConsoleOptions;
import io.vertxraft.grpc.GrpcTransportOptions;
import io.vertxraft.server.impl.config.Exposure;
import io.vertxraft.server.impl.config.HttpOptions;
import io.vertxraft.server.impl.config.MemberKind;
import io.vertxraft.server.impl.config.PortOptions;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The checks of a console beyond loopback; nothing listens here. */
class ConsoleExposureTest {
  private static AppConsoleOptions on(String host) {
    return new AppConsoleOptions().setHost(host);
  }

  private static List<String> warnings(AppConsoleOptions console) {
    return warnings(console, new GrpcTransportOptions());
  }

  private static List<String> warnings(AppConsoleOptions console, GrpcTransportOptions peers) {
    HttpOptions http = PortOptions.read(console.toJson()).http(MemberKind.APPLICATION, Path::of);
    return Exposure.check(null, MemberKind.APPLICATION, peers, null, http);
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "127.0.0.2", "::1", "localhost"})
  void loopbackNeedsNoCredentials(String host) {
    assertThat(warnings(on(host).setActions(true).setRows(true))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.0.0.0", "::", "192.0.2.1", "127.example"})
  void anotherAddressNeedsCredentialsAndTlsOrATrustedNetwork(String host) {
    assertThatThrownBy(() -> warnings(on(host)))
        .hasMessageContainingAll(
            "read the console", "console.credentials", "RAFT_CERTS", "RAFT_UNPROTECTED");
    assertThatThrownBy(() -> warnings(on(host).setRows(true)))
        .hasMessageContaining("change all data");
    assertThatThrownBy(() -> warnings(on(host).setCredentials("file")))
        .hasMessageContainingAll("has no TLS", "console.trustedProxies");
    assertThat(warnings(on(host).setActions(true), new GrpcTransportOptions().setUnprotected(true)))
        .singleElement()
        .asString()
        .contains("has no access control");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "clientCa|ca.crt|console.clientCa needs console.tlsCert",
        "trustedProxies|nginx|console.trustedProxies has 'nginx'",
        "proxyUserHeader|X-User|console.proxyUserHeader needs console.trustedProxies",
        "proxyUserHeader|X:|console.proxyUserHeader is 'X:'",
        "url|javascript:x|console.url is 'javascript:x'"
      })
  void incompleteProtectionIsRefused(String key, String value, String error) {
    assertThatThrownBy(() -> new AppConsoleOptions(JsonObject.of(key, value)).validate())
        .hasMessageContaining(error);
  }
}
