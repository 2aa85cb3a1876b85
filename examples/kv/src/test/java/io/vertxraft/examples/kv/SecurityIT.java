package io.vertxraft.examples.kv;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import io.vertxraft.server.impl.ServerMain;
import io.vertxraft.testkit.FreePorts;
import io.vertxraft.tools.harness.Launcher;
import io.vertxraft.tools.harness.ManagedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The packaged server with HTTPS and credentials, and behind the example's nginx configuration. */
@Tag("long")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs curl with PEM client certificates")
class SecurityIT extends ProcessStory {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String TOKEN = "0123456789-do-not-log";

  /** The certificate n1 is valid for 127.0.0.1, and n2 for ops.example. */
  @TempDir static Path certs;

  @BeforeAll
  static void createCertificates() throws Exception {
    Launcher.jar(Path.of(System.getProperty("raftctl.jar")), Launcher.LIGHT_JVM)
        .arguments("certs", certs.toString(), "--clients", "ops")
        .arguments("--members", "n1=127.0.0.1:1,n2=ops.example:1")
        .runChecked();
  }

  private static String pem(String name) {
    return certs.resolve(name).toString();
  }

  /** Returns the body, a space and the status, which is 000 without a response. */
  private static String curl(String... arguments) throws IOException {
    try {
      return Launcher.of("curl", "-s", "--noproxy", "*", "-m", "30", "-w", " %{http_code}")
          .arguments("--cacert", pem("ca.crt"))
          .arguments(arguments)
          .run(TIMEOUT)
          .output();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(e);
    }
  }

  private ChildProcess launch(String... more) throws IOException {
    String[] all =
        Stream.concat(Stream.of(arguments.get("n1")), Stream.of(more)).toArray(String[]::new);
    ChildProcess server = ChildProcess.start(directory, httpPorts.get("n1"), all);
    running.put("n1", server);
    return server;
  }

  @Test
  void tokens_and_client_certificates_work_over_https_and_all_files_reload() throws Exception {
    Path credentials =
        Files.writeString(
            directory.resolve("credentials"),
            "app write token:" + TOKEN + "\nops read certificate");
    Path certificate = Files.copy(certs.resolve("n1.crt"), directory.resolve("https.crt"));
    Path key = Files.copy(certs.resolve("n1.key"), directory.resolve("https.key"));
    describe("n1");
    addArguments("--credentials", credentials.toString(), "--http-client-ca", pem("ca.crt"));
    addArguments("--http-tls-cert", certificate.toString(), "--http-tls-key", key.toString());
    addArguments(
        "--tls-cert", pem("n1.crt"), "--tls-key", pem("n1.key"), "--tls-ca", pem("ca.crt"));
    ChildProcess bypassable = launch("--serve-clients");
    assertThat(bypassable.awaitExit()).isEqualTo(ServerMain.USAGE);
    assertThat(bypassable.output()).contains("contain the same CA");

    ChildProcess server = launch();
    int port = httpPorts.get("n1");
    String url = "https://127.0.0.1:" + port;
    server.await("readiness", () -> curl(url + "/health").endsWith(" 200"));
    String entry = url + "/kv/a";
    assertThat(curl(entry, "-X", "PUT", "-d", "1", "--oauth2-bearer", TOKEN)).endsWith(" 200");
    assertThat(curl(entry)).endsWith(" 401");
    assertThat(curl(entry, "--oauth2-bearer", TOKEN + "x")).endsWith(" 401");
    assertThat(curl(entry, "--cert", pem("n1.crt"), "--key", pem("n1.key"))).endsWith(" 401");
    assertThat(curl(entry, "--cert", pem("ops.crt"), "--key", pem("ops.key"))).isEqualTo("1 200");
    assertThat(curl(entry, "--cert", pem("ops.crt"), "--key", pem("ops.key"), "-X", "DELETE"))
        .endsWith(" 403");

    Files.copy(certs.resolve("n2.crt"), certificate, REPLACE_EXISTING);
    Files.writeString(credentials, "bob token:secret write\n" + Files.readString(credentials));
    server.awaitOutput("line 1: the role must be");
    server.awaitOutput("the previous ones stay in use");
    server.await(
        "a warning about the certificate",
        () ->
            curl(url + "/raft/api/v1/text", "--oauth2-bearer", TOKEN)
                .contains("WARNING: the key and certificates in"));

    Files.copy(certs.resolve("n2.key"), key, REPLACE_EXISTING);
    server.awaitOutput("reloaded the key and certificates");
    String renamed = "ops.example:" + port;
    assertThat(
            curl(
                "https://" + renamed + "/health",
                "--resolve",
                renamed + ":127.0.0.1",
                "-H",
                "Host: localhost"))
        .endsWith(" 200");
    assertThat(server.terminate()).isZero();
    assertThat(server.output()).contains("has an unknown token").doesNotContain(TOKEN, "SEVERE");
  }

  @Test
  void behind_nginx_actions_work_and_the_audit_log_names_the_operator() throws Exception {
    Nginx.assumeInstalled();
    Path credentials =
        Files.writeString(directory.resolve("credentials"), "alice admin proxy\nbob monitor proxy");
    describe("n1");
    addArguments("--credentials", credentials.toString(), "--allowed-hosts", "ops.example");
    addArguments("--trusted-proxies", "127.0.0.1", "--proxy-user-header", "X-Forwarded-User");
    ChildProcess server = launch();
    int port = FreePorts.next();
    try (ManagedProcess nginx = startNginx(port)) {
      server.awaitHealthy();
      nginx.await("a response", TIMEOUT, () -> proxied(port, "eve", "state").endsWith(" 401"));

      assertThat(act(port, "bob")).contains("user 'bob' has the role monitor").endsWith(" 403");
      assertThat(act(port, "alice")).contains("\"who\":\"alice (127.0.0.2)\"");
      nginx.await(
          "a frame of the live stream",
          TIMEOUT,
          () -> proxied(port, "bob", "stream", "-m", "1").contains("event: snapshot"));

      assertThat(server.terminate()).isZero();
      launch().awaitHealthy();
      JsonObject audit = new JsonObject(proxied(port, "alice", "audit").replaceAll(" 200$", ""));
      assertThat(audit.getJsonArray("entries").stream())
          .map(entry -> ((JsonObject) entry).getString("who"))
          .containsExactly("bob (127.0.0.2)", "alice (127.0.0.2)");
    }
  }

  /** Takes a snapshot as a browser without Sec-Fetch-Site would, with made-up proxy headers. */
  private static String act(int port, String user) throws IOException {
    Stream<String> headers =
        Stream.of(
                "Content-Type: application/json",
                "X-Raft-Console: 1",
                "Origin: https://ops.example:" + port,
                "X-Forwarded-User: alice",
                "X-Forwarded-For: 192.0.2.1")
            .flatMap(header -> Stream.of("-H", header));
    return proxied(
        port,
        user,
        "actions/snapshot",
        Stream.concat(headers, Stream.of("-d", "{}")).toArray(String[]::new));
  }

  private static String proxied(int port, String user, String endpoint, String... more)
      throws IOException {
    String host = "ops.example:" + port;
    Stream<String> common =
        Stream.of(
            "https://" + host + "/raft/api/v1/" + endpoint,
            "--resolve",
            host + ":127.0.0.1",
            "--interface",
            "127.0.0.2",
            "-u",
            user + ":password");
    return curl(Stream.concat(common, Stream.of(more)).toArray(String[]::new));
  }

  /** Runs the example as one process, with only its addresses and paths replaced. */
  private ManagedProcess startNginx(int port) throws IOException {
    Files.writeString(
        directory.resolve("htpasswd"), "alice:{PLAIN}password\nbob:{PLAIN}password\n");
    String example =
        Files.readString(Path.of("../nginx/raft-kv.conf"))
            .replace("listen 443", "listen 127.0.0.1:" + port)
            .replace("127.0.0.1:8101", "127.0.0.1:" + httpPorts.get("n1"))
            .replace("/etc/nginx/raft-kv/https", pem("n2"))
            .replace("/etc/nginx/raft-kv", directory.toString());
    return Nginx.start(directory, example);
  }
}
