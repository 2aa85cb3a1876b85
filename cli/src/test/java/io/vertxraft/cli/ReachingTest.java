package io.vertxraft.cli;

import static io.vertxraft.impl.text.Text.format;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.FreePorts;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whatever stands between an operator and a console is named, with what to do about it. */
class ReachingTest extends LiveStory {
  private static final JsonObject HEALTHY = ScriptedConsole.state("HEALTHY", "Healthy: fine");

  @Test
  void the_address_may_lack_its_last_slash() {
    console.on("api/v1/state", HEALTHY);

    assertThat(raftctl("status", "--url", "http://127.0.0.1:" + console.port() + "/raft"))
        .as(err())
        .isEqualTo(ExitCodes.OK);
  }

  @Test
  void the_environment_sets_address_and_token() {
    console.on("api/v1/state", HEALTHY);
    System.setProperty("RAFTCTL_URL", console.url());
    System.setProperty("RAFTCTL_TOKEN", "s3cret");
    try {
      assertThat(RaftCtl.commandLine().execute("status", "--json")).isEqualTo(ExitCodes.OK);
    } finally {
      System.clearProperty("RAFTCTL_URL");
      System.clearProperty("RAFTCTL_TOKEN");
    }
    assertThat(console.requests.get(0).header("Authorization")).isEqualTo("Bearer s3cret");
  }

  @Test
  void headers_are_sent_and_an_authorization_overrides_the_token() {
    console.on("api/v1/state", HEALTHY);

    raftctl("status", "-H", "authorization: Basic eA==", "--header", "X-Team: a:b", "--token", "t");

    assertThat(console.requests.get(0).header("Authorization")).isEqualTo("Basic eA==");
    assertThat(console.requests.get(0).header("X-Team")).isEqualTo("a:b");
  }

  @Test
  void a_header_without_a_name_is_refused_without_repeating_what_may_be_a_secret() {
    assertThat(raftctl("status", "--header", "s3cret")).isEqualTo(ExitCodes.USAGE);
    assertThat(err()).contains("--header does not have the form 'Name: value'");
    assertThat(err()).doesNotContain("s3cret");
    assertThat(raftctl("status", "--header", "Host: s3cret")).isEqualTo(ExitCodes.USAGE);
    assertThat(err()).contains("a --header cannot be sent").doesNotContain("s3cret");
  }

  @Test
  void nothing_listens_there() throws IOException {
    int port = FreePorts.next();
    String url = "http://127.0.0.1:" + port + "/raft/";

    assertThat(raftctl("status", "--url", url)).isEqualTo(ExitCodes.UNREACHABLE);

    assertThat(err())
        .contains("cannot connect to " + url, "connection refused at 127.0.0.1:" + port)
        .contains("is the address of its console", "--url or RAFTCTL_URL");
  }

  @Test
  void a_proxy_that_closes_the_connection_is_no_fault_of_the_certificates() throws IOException {
    try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      String host = "127.0.0.1:" + proxy.getLocalPort();
      proxy.setSoTimeout(Await.TIMEOUT_MS);
      CompletableFuture<Integer> exitCode =
          CompletableFuture.supplyAsync(() -> raftctl("status", "--url", "https://" + host));

      try (Socket connection = proxy.accept()) {
        connection.shutdownOutput();
        assertThat(exitCode.join()).isEqualTo(ExitCodes.UNREACHABLE);
      }
      assertThat(err()).contains(host + " closed the connection").doesNotContain("--cacert");
    }
  }

  @Test
  void a_host_that_is_not_known() {
    assertThat(raftctl("status", "--url", "http://no-such-host.invalid/raft/"))
        .isEqualTo(ExitCodes.UNREACHABLE);
    assertThat(err()).contains("cannot resolve the host of http://no-such-host.invalid/raft/");
  }

  @Test
  void a_member_that_does_not_answer_in_time() {
    CountDownLatch ended = new CountDownLatch(1);
    console.on(
        "api/v1/state",
        exchange -> {
          try {
            assertThat(ended.await(Await.TIMEOUT_MS, TimeUnit.MILLISECONDS)).isTrue();
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
          exchange.close();
        });

    int exitCode = raftctl("status", "--timeout", "1");
    ended.countDown();

    assertThat(exitCode).isEqualTo(ExitCodes.UNREACHABLE);
    assertThat(err()).contains("sent no complete response within 1 s", "raise --timeout");
  }

  /** Sends the beginning of an answer, and then a blank now and then, or nothing more. */
  private ScriptedConsole.Answer dribbling(CountDownLatch ended, String beginning, boolean stops) {
    return exchange -> {
      exchange.sendResponseHeaders(200, 0);
      try (OutputStream body = exchange.getResponseBody()) {
        body.write(beginning.getBytes(StandardCharsets.UTF_8));
        body.flush();
        while (!ended.await(stops ? 2L * Await.TIMEOUT_MS : 50, TimeUnit.MILLISECONDS)) {
          body.write(' ');
          body.flush();
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    };
  }

  @ParameterizedTest
  @CsvSource({
    "status, api/v1/state, false",
    "status, api/v1/state, true",
    "explain, api/v1/explain, true",
    "groups, api/v1/groups?sort=trouble&offset=0&limit=50, false",
    "log, api/v1/log?limit=50, true",
    "what-if, api/v1/what-if, true",
    "watch, api/v1/stream, false",
    "watch, api/v1/stream, true"
  })
  @Tag("long")
  void an_answer_that_dribbles_or_stops_in_the_middle_is_not_waited_for(
      String command, String target, boolean stops) {
    CountDownLatch ended = new CountDownLatch(1);
    console.on("api/v1/capabilities", new JsonObject().put("kind", "group"));
    console.on(target, dribbling(ended, command.equals("watch") ? ": hello\n\n:" : "{", stops));

    int exitCode =
        assertTimeoutPreemptively(Await.TIMEOUT, () -> raftctl(command, "--timeout", "1"));
    ended.countDown();

    assertThat(exitCode).as(err()).isEqualTo(ExitCodes.UNREACHABLE);
    assertThat(err()).contains("sent no complete response within 1 s", "--timeout");
  }

  @Test
  void half_a_bundle_is_not_waited_for_and_leaves_no_file(@TempDir Path directory) {
    CountDownLatch ended = new CountDownLatch(1);
    console.on("api/v1/diagnostics.zip", dribbling(ended, "PK", false));
    Path file = directory.resolve("half.zip");

    int exitCode =
        assertTimeoutPreemptively(
            Await.TIMEOUT, () -> raftctl("bundle", file.toString(), "--timeout", "1"));
    ended.countDown();

    assertThat(exitCode).isEqualTo(ExitCodes.UNREACHABLE);
    assertThat(err()).contains("timed out after 1 s; --timeout sets another limit");
    assertThat(file).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({
    "401, 4, 'denied access (401): who are you. Pass credentials with --token-file'",
    "403, 4, 'RAFTCTL_TOKEN, --cert or --header'",
    "503, 5, 'is unavailable: who are you'",
    "502, 5, 'responded to ''state'' with HTTP 502: who are you'",
    "400, 2, 'who are you'"
  })
  void a_refusal_is_printed_with_its_remedy(int status, int exitCode, String words) {
    console.on("api/v1/capabilities", new JsonObject().put("apiVersion", 1));
    console.on("api/v1/state", status, new JsonObject().put("error", "who are you"));

    assertThat(raftctl("status")).isEqualTo(exitCode);
    assertThat(err()).contains(words);
  }

  @Test
  void a_login_page_is_not_followed() {
    console.on(
        "api/v1/state",
        exchange -> {
          exchange.getResponseHeaders().set("Location", "/login");
          ScriptedConsole.send(exchange, 302, "text/html", "");
        });

    assertThat(raftctl("status")).isEqualTo(ExitCodes.REFUSED);
    assertThat(err()).contains("redirects to '/login', possibly a login page");
  }

  @Test
  void something_else_is_there() {
    assertThat(raftctl("status")).isEqualTo(ExitCodes.UNREACHABLE);
    assertThat(err()).contains("there is no Raft console at " + console.url());

    console.on(
        "api/v1/state", exchange -> ScriptedConsole.send(exchange, 200, "text/html", "<html>"));
    assertThat(raftctl("status")).isEqualTo(ExitCodes.UNREACHABLE);
    assertThat(err()).contains("there is no Raft console", "the console's mount path");
  }

  @Test
  void an_older_console_lacks_an_address() {
    console.on("api/v1/capabilities", new JsonObject().put("apiVersion", 1));

    assertThat(raftctl("what-if")).isEqualTo(ExitCodes.REFUSED);
    assertThat(err()).contains("has no 'what-if'", "it is older than this raftctl");
  }

  @Test
  void a_console_of_several_groups_wants_to_know_which() {
    console.on("api/v1/capabilities", new JsonObject().put("kind", "groups"));
    console.on("groups/my%20group/api/v1/state", HEALTHY);

    assertThat(raftctl("status")).isEqualTo(ExitCodes.USAGE);
    assertThat(err()).contains("serves several groups: choose one with --group", "raftctl groups");
    assertThat(raftctl("status", "--group", "my group")).as(err()).isEqualTo(ExitCodes.OK);
    assertThat(raftctl("status", "--group", "nope")).isEqualTo(ExitCodes.USAGE);
    assertThat(err()).contains("there is no group 'nope' at ", "'raftctl groups' lists the groups");
  }

  @Test
  void a_console_of_one_group_answers_for_no_other() {
    console.on(
        "api/v1/capabilities", new JsonObject().put("kind", "group").put("groupId", "orders"));
    console.on("api/v1/state", HEALTHY);

    assertThat(raftctl("status", "--group", "stock")).isEqualTo(ExitCodes.USAGE);
    assertThat(err()).contains("serves group 'orders', not 'stock'");
    assertThat(raftctl("status", "--group", "orders")).isEqualTo(ExitCodes.OK);
    assertThat(raftctl("groups")).isEqualTo(ExitCodes.USAGE);
    assertThat(err()).contains("serves a single group: use 'raftctl status'");
  }

  @ParameterizedTest
  @CsvSource({
    "'ftp://localhost:8080', 'does not begin with http:// or https://'",
    "'http://', 'is not a valid URL'",
    "'http:///raft/', 'has no host'",
    "'http://a:secret@h/raft/', 'the URL of h contains a user name'",
    "'http://h/raft/?x=1', 'has a query or fragment'",
    "'http://h/ra ft/', 'is not a valid URL'"
  })
  void an_address_that_cannot_be_one(String url, String words) {
    assertThat(raftctl("status", "--url", url)).isEqualTo(ExitCodes.USAGE);
    assertThat(err()).contains(words);
    assertThat(err().lines().findFirst().orElseThrow()).doesNotContain("secret");
  }

  @Test
  void the_scheme_and_the_mount_path_may_be_omitted() {
    console.on("api/v1/capabilities", new JsonObject().put("apiVersion", 1));
    console.on("api/v1/state", HEALTHY);

    assertThat(raftctl("status", "--url", "127.0.0.1:" + console.port())).as(err()).isZero();
    assertThat(raftctl("status", "--url", "http://127.0.0.1:" + console.port())).as(err()).isZero();
  }

  @Test
  void the_error_of_another_application_is_not_shown() {
    JsonObject error = new JsonObject().put("error", "key contains a '/'");
    console.on("api/v1/state", 400, error).on("api/v1/capabilities", 400, error);

    assertThat(raftctl("status")).isEqualTo(ExitCodes.UNREACHABLE);
    assertThat(err()).contains("there is no Raft console").doesNotContain("key contains");
  }

  @Test
  void a_token_is_read_from_a_file_and_never_printed(@TempDir Path directory) throws IOException {
    console.on("api/v1/state", HEALTHY);
    Path file = Files.writeString(directory.resolve("token"), "s3cret\r\n");

    assertThat(raftctl("status", "--token-file", file.toString())).isZero();
    assertThat(console.requests.get(0).header("Authorization")).isEqualTo("Bearer s3cret");

    Files.writeString(file, "s3cret\nX-Other: 1");
    assertThat(raftctl("status", "--token-file", file.toString())).isEqualTo(ExitCodes.USAGE);
    assertThat(err()).contains("line break").doesNotContain("s3cret");
  }

  /** Not a loopback address by its text, but the JDK connects to 127.0.0.1. */
  private String beyondLoopback() {
    return "2130706433:" + console.port() + "/raft/";
  }

  @ParameterizedTest
  @CsvSource({"--token, s3cret", "--header, Authorization: Basic eA==", "--header, Cookie: a=b"})
  void a_credential_leaves_loopback_in_plain_text_only_on_request(String option, String value) {
    console.on("api/v1/state", HEALTHY);

    assertThat(raftctl("status", "--url", beyondLoopback(), "--timeout", "1", option, value))
        .isEqualTo(ExitCodes.UNREACHABLE);
    assertThat(console.requests).isEmpty();

    assertThat(raftctl("status", "--url", "http://" + beyondLoopback(), option, value))
        .as(err())
        .isZero();
    assertThat(raftctl("status", "--url", "127.0.0.1:" + console.port() + "/raft/", option, value))
        .isZero();
    assertThat(raftctl("status", "--url", beyondLoopback())).isZero();
  }

  @Test
  void a_time_limit_that_is_none() {
    assertThat(raftctl("status", "--timeout", "0")).isEqualTo(ExitCodes.USAGE);
    assertThat(err()).contains("--timeout is 0: use 1 to 86400 seconds");
  }

  @Test
  @Tag("long")
  void https_works_with_a_certificate_that_is_trusted_and_only_then(@TempDir Path directory)
      throws Exception {
    try (ScriptedConsole secure = new ScriptedConsole(tls(directory))) {
      secure.on("api/v1/state", HEALTHY);
      String url = "https://localhost:" + secure.port() + "/raft/";

      assertThat(raftctl("status", "--url", url)).isEqualTo(ExitCodes.UNREACHABLE);
      assertThat(err()).contains("TLS with localhost:" + secure.port() + " failed", "--cacert");

      String pem = directory.resolve("console.pem").toString();
      assertThat(raftctl("status", "--url", url, "--cacert", pem)).as(err()).isZero();

      String certs = directory.toString();
      assertThat(raftctl("status", "--url", url, "--certs", certs)).isEqualTo(ExitCodes.USAGE);
      assertThat(err()).contains("ca.crt' is missing");
      Files.copy(Path.of(pem), directory.resolve("ca.crt"));
      assertThat(raftctl("status", "--url", url.replace("https://", ""), "--certs", certs))
          .as(err())
          .isZero();

      String plain = url.replace("https", "http");
      assertThat(raftctl("status", "--url", plain)).isEqualTo(ExitCodes.UNREACHABLE);
    }
  }

  @Test
  void a_file_without_certificates_is_named(@TempDir Path directory) throws IOException {
    Path empty = Files.writeString(directory.resolve("empty.pem"), "nothing");

    assertThat(raftctl("status", "--cacert", empty.toString())).isEqualTo(ExitCodes.USAGE);
    assertThat(err()).contains("empty.pem' ").contains("PEM certificate");
    assertThat(raftctl("status", "--cacert", empty + "x")).isEqualTo(ExitCodes.USAGE);
    assertThat(err()).contains("empty.pemx' cannot be read");
  }

  @ParameterizedTest
  @CsvSource({"pkcs1.crt, pkcs1.key", "sec1.crt, sec1.key", "both.pem, both.pem"})
  void client_keys_may_have_any_form_that_the_servers_accept(String certificate, String key) {
    String files = "../core/src/test/resources/pem/";
    String url = "https://127.0.0.1:" + FreePorts.next() + "/raft";

    assertThat(raftctl("status", "--url", url, "--cert", files + certificate, "--key", files + key))
        .as(err())
        .isEqualTo(ExitCodes.UNREACHABLE);
    assertThat(raftctl("status", "--url", url, "--cert", files + "pkcs8.crt", "--key", files + key))
        .isEqualTo(ExitCodes.USAGE);
    assertThat(err()).contains(key + "' has a key that does not belong");
  }

  private static SSLContext tls(Path directory) throws Exception {
    char[] password = "changeit".toCharArray();
    Path store = directory.resolve("console.p12");
    Process keytool =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair",
                "-alias",
                "console",
                "-keyalg",
                "EC",
                "-dname",
                "CN=localhost",
                "-ext",
                "san=dns:localhost",
                "-storetype",
                "PKCS12",
                "-keystore",
                store.toString(),
                "-storepass",
                "changeit")
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("keytool.log").toFile())
            .start();
    assertThat(keytool.waitFor(Await.TIMEOUT_MS, TimeUnit.MILLISECONDS)).isTrue();
    KeyStore keys = KeyStore.getInstance(store.toFile(), password);
    Files.writeString(
        directory.resolve("console.pem"),
        format(
            "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n",
            Base64.getMimeEncoder().encodeToString(keys.getCertificate("console").getEncoded())));
    KeyManagerFactory factory =
        KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    factory.init(keys, password);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(factory.getKeyManagers(), null, null);
    return context;
  }
}
