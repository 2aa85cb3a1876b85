package io.vertxraft.app.impl.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.RaftOptions;
import io.vertxraft.app.AppConsoleOptions;
import io.vertxraft.grpc.GrpcTransportOptions;
import io.vertxraft.server.impl.config.Exposure;
import io.vertxraft.server.impl.config.MemberKind;
import io.vertxraft.server.impl.config.PortOptions;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The checks of a console beyond loopback; nothing listens here. */
class ConsoleExposureTest {
  private static AppConsoleOptions on(String host) {
    return new AppConsoleOptions().setHost(host);
  }

  private static List<String> warnings(AppConsoleOptions console) {
    return Exposure.check(
        null,
        null,
        null,
        PortOptions.read(console.toJson()).http(MemberKind.APPLICATION, Path::of));
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "127.0.0.2", "::1", "localhost"})
  void loopbackNeedsNoCredentials(String host) {
    assertThat(warnings(on(host).setActions(true).setRows(true))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.0.0.0", "::", "192.0.2.1", "127.example"})
  void anotherAddressWarnsWithoutCredentialsAndTls(String host) {
    assertThat(warnings(on(host)).toString())
        .contains("read the console", "Set console.credentials and console.tlsCert.");
    assertThatThrownBy(() -> warnings(on(host).setActions(true)))
        .hasMessageContainingAll("remove members", "console.actions=false");
    assertThatThrownBy(() -> warnings(on(host).setRows(true)))
        .hasMessageContainingAll("console.rows", "Set console.credentials");
    assertThat(warnings(on(host).setActions(true).setCredentials("file")).toString())
        .contains("has no TLS", "Set console.tlsCert and console.tlsKey.");
  }

  @Test
  void aPeerPortInPlainTextWarnsWithTheKeysOfItsOptions() {
    RaftOptions raft = new RaftOptions().setNodeId("n1").addMember(Member.parse("n1=192.0.2.1:1"));

    assertThat(Exposure.check(null, raft, new GrpcTransportOptions(), null))
        .singleElement()
        .asString()
        .endsWith("transport.keyCertOptions.keyPath and transport.trustOptions.certPath.");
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
