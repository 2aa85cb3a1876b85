package io.vertxraft.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.auth.User;
import io.vertx.ext.auth.authentication.TokenCredentials;
import io.vertx.ext.auth.authorization.RoleBasedAuthorization;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.handler.SessionHandler;
import io.vertx.ext.web.sstore.LocalSessionStore;
import io.vertxraft.LogRecord;
import io.vertxraft.console.ConsoleServer.Answer;
import io.vertxraft.console.impl.access.FileAccessControl;
import io.vertxraft.tools.harness.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A console behind an {@link AccessControl}. */
@Tag("integration")
class AccessControlTest {
  private static final String API = "/raft/api/v1/";
  private static final String SECRET = "-secret-0123456789";
  private static final String CREDENTIALS =
      """
      mona monitor token:monitor-secret-0123456789
      rita read token:read-secret-0123456789
      will write token:write-secret-0123456789
      ada admin token:admin-secret-0123456789
      bob admin proxy
      """;

  @TempDir Path directory;
  private final Vertx vertx = Vertx.vertx();
  private final AccessControlOptions options = new AccessControlOptions().setReloadIntervalMs(10);
  private Path file;
  private AccessControl access;
  private ConsoleServer server;

  @BeforeEach
  void writeCredentials() throws IOException {
    file = Files.writeString(directory.resolve("credentials"), CREDENTIALS);
    options.setCredentialsFile(file.toString());
  }

  @AfterEach
  void close() {
    stop();
    vertx.close().await();
  }

  private void stop() {
    if (server != null) {
      access.close().await();
      server.console.close().await();
      server.close();
    }
  }

  private void serve() {
    stop();
    access = FileAccessControl.create(vertx, new AccessControlOptions(options)).await();
    server =
        ConsoleServer.healthy(
            builder ->
                builder
                    .options(ConsoleServer.quick())
                    .accessControl(access)
                    .enableActions(access)
                    .showPayloads(Buffer::toString)
                    .securityWarnings(() -> List.of("the door is open"))
                    .auditFile(directory.resolve("audit/log.jsonl")));
  }

  private static RequestOptions as(AccessRole role, RequestOptions request) {
    return request.putHeader("Authorization", "Bearer " + role.label() + SECRET);
  }

  private static RequestOptions basic(String name, String token, RequestOptions request) {
    String encoded = Base64.getEncoder().encodeToString((name + ":" + token).getBytes(UTF_8));
    return request.putHeader("Authorization", "Basic " + encoded);
  }

  private Answer get(AccessRole role, String endpoint) {
    return server.send(as(role, server.to(API + endpoint)));
  }

  private JsonArray audit() {
    return get(AccessRole.ADMIN, "audit").json().getJsonArray("entries");
  }

  @Test
  void everyEndpointNeedsItsRoleHoweverItsPathIsSpelled() {
    serve();
    Map<String, AccessRole> special =
        Map.of(
            "tables", AccessRole.READ,
            "audit", AccessRole.ADMIN,
            "runs", AccessRole.ADMIN,
            "actions", AccessRole.ADMIN,
            "backup", AccessRole.ADMIN,
            "diagnostics.zip", AccessRole.ADMIN);

    for (Object name : get(AccessRole.ADMIN, "capabilities").json().getJsonArray("endpoints")) {
      String endpoint = name.toString();
      AccessRole needed = special.getOrDefault(endpoint, AccessRole.MONITOR);
      assertThat(server.get(API + endpoint).status()).as(endpoint).isEqualTo(401);
      for (AccessRole role : AccessRole.values()) {
        RequestOptions head = as(role, server.to(API + endpoint).setMethod(HttpMethod.HEAD));
        assertThat(server.send(head).status() == 403)
            .as("%s is denied %s", role, endpoint)
            .isEqualTo(!role.includes(needed));
      }
    }
    for (String spelling : List.of("audit/", "/audit", "state/../audit", "%61udit", "runs/1")) {
      assertThat(get(AccessRole.WRITE, spelling).status()).as(spelling).isEqualTo(403);
    }
    assertThat(server.get("/raft/").status()).isEqualTo(401);
  }

  @Test
  void aBrowserSignsInWithNameAndToken() {
    serve();
    RequestOptions page = server.to(API + "capabilities");

    JsonObject capabilities = server.send(basic("mona", "monitor" + SECRET, page)).json();

    assertThat(capabilities.getJsonObject("access"))
        .isEqualTo(
            JsonObject.of("authentication", true, "user", "mona", "role", "monitor")
                .put("warnings", JsonArray.of("the door is open")));
    assertThat(capabilities.getBoolean("readOnly")).isTrue();
    assertThat(capabilities.getJsonArray("actions")).isEmpty();
    assertThat(capabilities.getJsonArray("endpoints")).contains("state").doesNotContain("audit");
    assertThat(server.send(basic("ada", "monitor" + SECRET, page)).status()).isEqualTo(401);
    for (String malformed : List.of("Basic !", "Basic YQ==", "Bearer", "Digest x", "")) {
      assertThat(server.send(page.putHeader("Authorization", malformed)).status()).isEqualTo(401);
    }
  }

  @Test
  void onlyAnAdminSeesPayloadsAndNoRoleSeesTokens() {
    serve();
    List<Buffer> commands = List.of(Buffer.buffer("salary"));
    server.node.log =
        (from, max) ->
            Future.succeededFuture(
                List.of(new LogRecord(from, 7, LogRecord.Kind.COMMAND, 24, 0, commands)));

    assertThat(get(AccessRole.ADMIN, "log?from=1").body()).contains("salary");
    assertThat(get(AccessRole.WRITE, "log?from=1").body())
        .contains("\"payloads\":\"hidden\"")
        .doesNotContain("salary");
    assertThat(get(AccessRole.ADMIN, "state").body()).contains("\"ada\"").doesNotContain(SECRET);
  }

  @Test
  void theAuditLogNamesUsersAndSurvivesARestart() {
    serve();
    assertThat(server.send(server.action("snapshot"), "{}").status()).isEqualTo(401);
    Answer denied = server.send(as(AccessRole.WRITE, server.action("snapshot")), "{}");
    assertThat(denied.json().getString("error"))
        .isEqualTo("this needs the role admin, but user 'will' has the role write");
    Await.until(() -> audit().size() == 1);

    serve();
    server.send(as(AccessRole.ADMIN, server.action("snapshot")), "{}");

    assertThat(audit().stream().map(JsonObject.class::cast))
        .map(entry -> entry.getLong("sequence") + " " + entry.getString("who"))
        .containsExactly("1 will (127.0.0.1)", "2 ada (127.0.0.1)");
    assertThat(audit().getJsonObject(0).getString("outcome")).isEqualTo("DENIED");
  }

  @Test
  void bundleDownloadsAreAudited() {
    serve();

    assertThat(get(AccessRole.WRITE, "diagnostics.zip").status()).isEqualTo(403);
    assertThat(get(AccessRole.ADMIN, "diagnostics.zip").status()).isEqualTo(200);

    Await.until(() -> audit().size() == 2);
    assertThat(audit().stream().map(JsonObject.class::cast))
        .map(e -> e.getString("action") + " " + e.getString("outcome") + " " + e.getString("who"))
        .containsExactly("bundle DENIED will (127.0.0.1)", "bundle DONE ada (127.0.0.1)");
  }

  @Test
  void anAuditFileThatCannotBeWrittenIsAWarning() throws IOException {
    Files.writeString(directory.resolve("audit"), "a file in place of the directory");
    serve();

    server.send(as(AccessRole.ADMIN, server.action("snapshot")), "{}");

    Await.until(() -> get(AccessRole.MONITOR, "state").body().contains("cannot be written"));
    assertThat(audit()).hasSize(1);
  }

  @Test
  void aChangedFileTakesEffectAndAnInvalidOneOnlyWarns() throws Exception {
    serve();
    EventReader stream = server.stream(as(AccessRole.MONITOR, server.to(API + "stream")));
    stream.next();

    Files.writeString(file, "mona token:misplaced-secret-0123456789 monitor\n" + CREDENTIALS);
    assertThatThrownBy(() -> access.reload().await()).hasMessageContaining("line 1: the role");
    assertThat(get(AccessRole.MONITOR, "text").body())
        .contains("WARNING: the credentials in '" + file, "only the valid lines count")
        .doesNotContain(SECRET);
    Files.delete(file);
    Await.until(() -> access.warnings().toString().contains("there is no file"));
    assertThat(get(AccessRole.MONITOR, "state").status()).isEqualTo(200);

    Files.writeString(file, CREDENTIALS.replace("token:monitor", "token:rotated"));

    stream.awaitEnd();
    assertThat(get(AccessRole.MONITOR, "state").status()).isEqualTo(401);
    Await.until(() -> access.warnings().isEmpty());
  }

  @Test
  void aMistakeInTheFileKeepsNoDeletedCredentialValid() throws IOException {
    serve();

    for (String content : List.of("", CREDENTIALS.replace("token:admin", "tokn:other"))) {
      Files.writeString(file, content);
      assertThatThrownBy(() -> access.reload().await()).hasMessageContaining("cannot be used");
      assertThat(get(AccessRole.ADMIN, "state").status()).isEqualTo(401);
      assertThat(get(AccessRole.READ, "state").status()).isEqualTo(content.isEmpty() ? 401 : 200);
    }

    Files.writeString(file, CREDENTIALS);
    access.reload().await();
    assertThat(get(AccessRole.ADMIN, "state").status()).isEqualTo(200);
  }

  @Test
  void onlyATrustedProxyCanNameTheUserAndTheAddress() {
    options.setProxyUserHeader("X-Forwarded-User").setTrustedProxies(List.of("192.0.2.0/24"));
    serve();
    assertThat(proxied("bob").status()).isEqualTo(401);

    options.setTrustedProxies(List.of("127.0.0.1", "192.0.2.0/24", "2001:db8::/32"));
    serve();
    assertThat(proxied("bob").json().getString("who")).isEqualTo("bob (198.51.100.7)");
    assertThat(proxied("ada").json().getString("error")).startsWith("user 'ada' has no role");
    assertThat(get(AccessRole.ADMIN, "state").status()).as("tokens still work").isEqualTo(200);

    options.setCredentialsFile(null);
    serve();
    assertThat(proxied("carol").json().getString("who")).isEqualTo("carol (198.51.100.7)");
  }

  /** Sends an action as a proxy that replaces Host does, for a client that made up an address. */
  private Answer proxied(String user) {
    return server.send(
        server
            .action("snapshot?dryRun=true")
            .putHeader("Origin", "https://ops.example")
            .putHeader("Sec-Fetch-Site", "same-origin")
            .putHeader("X-Forwarded-For", "203.0.113.1, 198.51.100.7, 2001:db8::1, 192.0.2.255")
            .putHeader("X-Forwarded-User", user),
        "{}");
  }

  @Test
  void theUserAndItsRolesFollowTheCredentialsRatherThanTheSession() throws IOException {
    serve();
    Router router = Router.router(vertx);
    router.route().handler(SessionHandler.create(LocalSessionStore.create(vertx)));
    router.route().handler(access.require(AccessRole.READ));
    router
        .get("/me")
        .handler(
            request -> {
              int visits = (int) request.session().data().getOrDefault("visits", 0) + 1;
              request.session().put("visits", visits);
              boolean isAdmin = RoleBasedAuthorization.create("admin").match(request.user());
              request.end(request.user().subject() + " " + isAdmin + " " + visits);
            });
    int port =
        vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1").await().actualPort();
    RequestOptions me = server.to("/me").setPort(port);

    assertThat(inSession(AccessRole.ADMIN, me)).isEqualTo("ada true 1");
    assertThat(inSession(AccessRole.ADMIN, me)).isEqualTo("ada true 2");
    assertThat(inSession(AccessRole.READ, me)).isEqualTo("rita false 1");
    assertThat(inSession(AccessRole.READ, me)).isEqualTo("rita false 2");
    assertThat(inSession(AccessRole.ADMIN, me)).isEqualTo("ada true 1");
    assertThat(inSession(AccessRole.ADMIN, me)).isEqualTo("ada true 2");
    Files.writeString(file, CREDENTIALS.replace("ada admin", "ada read"));
    access.reload().await();
    assertThat(inSession(AccessRole.ADMIN, me)).isEqualTo("ada false 1");
  }

  /** Sends a request, and keeps the cookie of the response for the next one. */
  private String inSession(AccessRole role, RequestOptions request) {
    Answer answer = server.send(as(role, request));
    String cookie = answer.header("Set-Cookie");
    if (cookie != null) {
      request.putHeader("Cookie", cookie.split(";", 2)[0]);
    }
    return answer.body();
  }

  @Test
  void anApplicationsRouteGetsTheUserAndIsSafeFromOtherOrigins() {
    serve();
    Router router = Router.router(vertx);
    router
        .post("/orders")
        .handler(access.require(AccessRole.WRITE))
        .handler(
            request ->
                request.request().body().onSuccess(b -> request.end(request.user().subject() + b)));
    router.route("/groups/*").subRouter(groupsConsole().router());
    int port =
        vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1").await().actualPort();
    RequestOptions order = server.to("/orders").setPort(port).setMethod(HttpMethod.POST);

    assertThat(server.send(as(AccessRole.READ, order), "!").status()).isEqualTo(403);
    assertThat(server.send(basic("will", "write" + SECRET, order), "!").body()).isEqualTo("will!");
    assertThat(server.send(order.putHeader("Sec-Fetch-Site", "cross-site")).status())
        .isEqualTo(403);
    assertThat(server.send(as(AccessRole.WRITE, order), "!").body()).isEqualTo("will!");

    RequestOptions groups = server.to("/groups/api/v1/groups").setPort(port);
    assertThat(server.send(groups).status()).isEqualTo(401);
    String group = server.send(as(AccessRole.WRITE, groups)).body();
    assertThat(group).contains("\"total\":1");
    String id = server.node.status().await().getGroupId();
    groups.setURI("/groups/groups/" + id + "/api/v1/diagnostics.zip");
    assertThat(server.send(groups).status()).isEqualTo(403);
  }

  private RaftConsole groupsConsole() {
    return RaftConsole.groups(vertx, () -> List.of(server.node)).accessControl(access).build();
  }

  @Test
  void itIsAnAuthenticationProviderWithRoleBasedAuthorizations() {
    AccessControl provider = AccessControl.create(vertx, options).await();

    User user = provider.authenticate(new TokenCredentials("write" + SECRET)).await();

    assertThat(RoleBasedAuthorization.create("read").match(user)).isTrue();
    assertThat(RoleBasedAuthorization.create("admin").match(user)).isFalse();
    assertThat(provider.authenticate(new TokenCredentials("other" + SECRET)).failed()).isTrue();
  }

  @Test
  void invalidOptionsNeverGiveAnOpenConsole() {
    assertThatThrownBy(() -> new AccessControlOptions(JsonObject.of("credentialFile", "x")))
        .hasMessageContaining("credentialsFile");
    assertThat(failure(new AccessControlOptions().setCredentialsFile(file + "x")))
        .contains("there is no file");
    assertThat(failure(new AccessControlOptions())).contains("credentialsFile is not set");
    assertThat(failure(new AccessControlOptions(options).setProxyUserHeader("X-User")))
        .contains("set trustedProxies");
    for (String proxy : List.of("proxy.example", "0.0.0.0/0", "10.0.0.0/33", "10.0.0.0/")) {
      assertThat(failure(new AccessControlOptions(options).setTrustedProxies(List.of(proxy))))
          .startsWith("trustedProxies has '" + proxy + "'");
    }
  }

  private String failure(AccessControlOptions invalid) {
    return AccessControl.create(vertx, invalid).map("").otherwise(Throwable::getMessage).await();
  }
}
