package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.console.AccessControlOptions;
import io.vertxraft.console.AccessRole;
import io.vertxraft.examples.kv.Http.Answer;
import io.vertxraft.server.impl.config.HttpOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The HTTP port with credentials, and with admin actions turned off. */
class KvAccessTest extends HttpStory {
  @Override
  HttpOptions adjusted(HttpOptions open) throws IOException {
    Path file =
        Files.write(
            directory.resolve("credentials"),
            List.of("monitor", "read", "write", "admin").stream()
                .map(role -> role + " " + role + " token:0123456789abcdef-" + role)
                .toList());
    return new HttpOptions(
        open.kind(),
        open.host(),
        open.port(),
        open.connectionsMax(),
        open.idleTimeoutMs(),
        open.page(),
        null,
        new AccessControlOptions().setCredentialsFile(file.toString()),
        false,
        false,
        null);
  }

  private Answer call(AccessRole role, String method, String path) throws IOException {
    return http.call(
        method, path, null, "Authorization", "Bearer 0123456789abcdef-" + role.label());
  }

  @ParameterizedTest
  @CsvSource({
    "GET, /metrics, MONITOR, 200",
    "GET, /raft/, MONITOR, 200",
    "GET, /unknown, MONITOR, 404",
    "GET, /kv, READ, 200",
    "GET, /kv/a, READ, 404",
    "GET, /kv/../health, READ, 400",
    "GET, /health/../kv/a, MONITOR, 404",
    "PUT, /kv/a, WRITE, 200",
    "DELETE, /kv/a, WRITE, 404",
  })
  void a_request_needs_its_role(String method, String path, AccessRole needed, int status)
      throws IOException {
    Answer anonymous = http.call(method, path, null);
    assertThat(anonymous.status()).isEqualTo(401);
    assertThat(anonymous.header("WWW-Authenticate")).startsWith("Basic ");
    for (AccessRole role : AccessRole.values()) {
      if (!role.includes(needed)) {
        Answer denied = call(role, method, path);
        assertThat(denied.status()).as("%s", role).isEqualTo(403);
        assertThat(denied.json().getString("outcome")).isEqualTo("rejected");
        assertThat(denied.json().getString("requiredRole")).isEqualTo(needed.label());
      }
    }
    assertThat(node.applied).hasValue(0);
    assertThat(node.reads).isEmpty();

    assertThat(call(needed, method, path).status()).isEqualTo(status);
  }

  @Test
  void probes_need_no_credentials_and_get_no_details() throws IOException {
    assertThat(http.get("/health").text()).isEqualTo("{\"status\":\"UP\",\"outcome\":\"UP\"}\n");
    assertThat(http.get("/health/live").status()).isEqualTo(200);
    assertThat(call(AccessRole.MONITOR, "GET", "/health").json().getJsonArray("checks")).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "/health, 192.0.2.7:8101, 200",
    "/health/live, [2001:db8::7], 200",
    "/health/serving, 192.0.2.7, 200",
    "/metrics, 192.0.2.7, 401",
    "/health, other.example, 403",
    "/kv, 192.0.2.7, 403",
  })
  void probes_and_scrapers_may_use_any_ip_address_as_host(String path, String host, int status)
      throws IOException {
    try (var socket = http.open()) {
      send(socket, "GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\n\r\n");

      assertThat(Http.readAnswer(socket)).startsWith("HTTP/1.1 " + status);
    }
  }

  @Test
  void without_admin_actions_not_even_an_admin_can_act() throws IOException {
    assertThat(call(AccessRole.WRITE, "POST", "/admin/snapshot").json().getString("requiredRole"))
        .isEqualTo("admin");
    assertProblem(
        call(AccessRole.ADMIN, "POST", "/admin/snapshot"),
        403,
        "rejected",
        "admin actions are turned off by --admin-actions");
    for (String endpoint : List.of("actions/members", "backup")) {
      assertThat(call(AccessRole.ADMIN, "POST", "/raft/api/v1/" + endpoint).status())
          .isEqualTo(404);
    }
  }
}
