package io.vertxraft.server.impl.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.server.impl.CommandLines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Judges command lines without starting a server. */
@Tag("integration")
class ExposureTest {
  private static final String HTTPS = " --http-tls-cert FILE --http-tls-key FILE";
  private static final String PEER_TLS = " --tls-cert FILE --tls-key FILE --tls-ca FILE";

  @TempDir Path directory;

  private CommandLines.Result parse(String flags) throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "");
    return CommandLines.parse(
        "--id n1 --members n1=127.0.0.1:7101 --data data " + flags, "FILE", file.toString());
  }

  private List<String> warnings(String flags) throws IOException {
    return Exposure.check(parse(flags).options());
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "127.9.9.9", "[::1]", "LOCALHOST"})
  void loopback_needs_no_protection(String host) throws IOException {
    assertThat(warnings("--http " + host + ":8101")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.0.0.0", "[::]", "192.0.2.7"})
  void any_other_address_warns_until_it_has_credentials_and_tls(String host) throws IOException {
    String http = "--http " + host + ":8101";

    assertThat(warnings(http + HTTPS))
        .singleElement()
        .asString()
        .contains(host + ":8101 has no access control", "remove members", "--admin-actions=false");
    assertThat(warnings(http + " --admin-actions=false"))
        .singleElement()
        .asString()
        .contains("change all data")
        .doesNotContain("remove members");
    assertThat(warnings(http + " --credentials FILE"))
        .singleElement()
        .asString()
        .contains("no TLS");
    assertThat(warnings(http + " --credentials FILE" + HTTPS)).isEmpty();
  }

  @Test
  void credentials_do_not_silence_the_warning_about_the_peer_port() throws IOException {
    String flags = "--http 127.0.0.1:8101 --bind 0.0.0.0 --credentials FILE";

    assertThat(warnings(flags)).singleElement().asString().startsWith("The peer port has no TLS");
    assertThat(warnings(flags + PEER_TLS + " --tls-optional 1"))
        .singleElement()
        .asString()
        .startsWith("The peer port accepts plain text");
    assertThat(warnings(flags + PEER_TLS)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--credentials FILE --serve-clients|Serving clients (--serve-clients) without TLS would let"
            + " anyone bypass --credentials",
        "--credentials FILE --serve-clients --tls-optional 1"
            + PEER_TLS
            + "|would let anyone bypass",
        "--credentials absent|--credentials is 'absent': there is no such file",
        "--credentials=|--credentials",
        "--http-tls-cert FILE|--http-tls-cert needs --http-tls-key",
        "--http-tls-key FILE|--http-tls-key needs --http-tls-cert",
        "--http-client-ca FILE --credentials FILE|--http-client-ca needs --http-tls-cert",
        "--http-client-ca FILE" + HTTPS + "|--http-client-ca needs --credentials",
        "--proxy-user-header X-User|--proxy-user-header needs --trusted-proxies",
        "--trusted-proxies nginx|--trusted-proxies has 'nginx'; expected the proxy's IP address",
        "--trusted-proxies ::1 --proxy-user-header X:|--proxy-user-header is 'X:'",
        "--console-url javascript:x|--console-url is 'javascript:x'",
      })
  void incomplete_protection_is_refused(String flags, String error) throws IOException {
    CommandLines.Result result = parse("--http 127.0.0.1:8101 " + flags);

    assertThat(result.options()).isNull();
    assertThat(result.errors()).contains(error);
  }
}
