package io.vertxraft.server.impl.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.server.impl.CommandLines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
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
  void any_other_address_needs_credentials_with_tls_or_a_proxy(String host) throws IOException {
    String http = "--http " + host + ":8101";

    assertThat(parse(http).errors())
        .contains(
            host + ":8101 has no access control", "--credentials", "--certs", "--unprotected");
    assertThat(parse(http + HTTPS + " --admin-actions=false").errors()).contains("change all data");
    assertThat(parse(http + PEER_TLS + " --tls-optional 1").errors()).contains("no access control");
    assertThat(parse(http + " --trusted-proxies 192.0.2.9").errors()).contains("no access control");
    assertThat(parse(http + " --credentials FILE").errors())
        .contains("has no TLS", "--certs", "--trusted-proxies", "--unprotected");
    assertThat(warnings(http + " --credentials FILE" + HTTPS)).isEmpty();
    assertThat(warnings(http + " --credentials FILE --trusted-proxies 192.0.2.9")).isEmpty();
  }

  @Test
  void the_peer_port_needs_tls_beyond_loopback() throws IOException {
    String flags = "--http 127.0.0.1:8101 --bind 0.0.0.0 --credentials FILE";

    assertThat(parse(flags).errors())
        .contains("The peer port has no TLS, and 0.0.0.0 is not", "--certs", "--unprotected");
    assertThat(warnings(flags + PEER_TLS + " --tls-optional 1"))
        .singleElement()
        .asString()
        .startsWith("The peer port accepts plain text");
    assertThat(warnings(flags + PEER_TLS)).isEmpty();
  }

  @Test
  void a_trusted_network_turns_each_refusal_into_a_warning() throws IOException {
    String flags = "--http 0.0.0.0:8101 --bind 0.0.0.0";

    assertThat(parse(flags).errors()).contains("The peer port", "The operations port");
    assertThat(warnings(flags + " --unprotected")).hasSize(2);
    assertThat(warnings("--http 127.0.0.1:8101 --credentials FILE --serve-clients --unprotected"))
        .singleElement()
        .asString()
        .contains("bypass --credentials");
  }

  @Test
  void certs_serves_https_only_where_credentials_cross_the_network() throws IOException {
    for (String name : List.of("ca.crt", "n1.crt", "n1.key")) {
      Files.createFile(directory.resolve(name));
    }
    String line = "--id n1 --members n1=192.0.2.7:7101 --data data --certs DIR --http ";
    Function<String, ServerOptions> with =
        flags -> CommandLines.parse(line + flags, "DIR", directory.toString()).options();

    ServerOptions secured = with.apply("0.0.0.0:8101 --credentials DIR/ca.crt");
    assertThat(Exposure.check(secured)).isEmpty();
    assertThat(secured.http().tls())
        .isEqualTo(
            new HttpOptions.Tls(directory.resolve("n1.crt"), directory.resolve("n1.key"), null));
    assertThat(with.apply("127.0.0.1:8101 --credentials DIR/ca.crt").http().tls()).isNull();
    assertThat(with.apply("0.0.0.0:8101 --unprotected").http().tls()).isNull();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--credentials FILE --serve-clients|Serving clients (--serve-clients) without TLS would let"
            + " anyone bypass --credentials",
        "--certs absent|--certs is 'absent', but",
        "--certs=|--certs is ''",
        "--certs absent --tls-cert FILE|--tls-key missing",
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
