package io.vertxraft.app.scenarios.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.DeploymentOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.GroupOptions;
import io.vertxraft.app.AppConsoleOptions;
import io.vertxraft.app.AppGroups;
import io.vertxraft.app.Idempotent;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.scenarios.keys.Till.Add;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.testkit.FreePorts;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console's actions on idempotency keys. */
@Tag("integration")
class KeyActionsTest {
  private static final Add ONE = new Add("", 1);
  private static final AppConsoleOptions CONSOLE = new AppConsoleOptions().setActions(true);

  private final Vertx vertx = PausingClock.install(Vertx.vertx());

  @AfterEach
  void close() {
    vertx.close().await();
  }

  private static String act(String url, String action, JsonObject parameters) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url).resolve("/raft/api/v1/actions/" + action))
            .headers("Content-Type", "application/json", "X-Raft-Console", "1")
            .POST(HttpRequest.BodyPublishers.ofString(parameters.encode()))
            .build();
    return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString()).body();
  }

  private static String confirmed(String action, String preview) {
    return action
        + "?previewed="
        + new JsonObject(preview).getJsonObject("effect").getString("version");
  }

  private static JsonObject config(Path data) {
    return JsonObject.of("bootstrap", "auto", "nodeId", "n1", "data", data.toString())
        .put("members", "n1=127.0.0.1:" + FreePorts.next())
        .put("console", CONSOLE.toJson());
  }

  @Test
  void aMemberCountsAndRemovesMoreKeysThanOneBatchHolds(@TempDir Path data) throws Exception {
    RaftApp<Till> app = new RaftApp<>(Till.MODEL);
    vertx.deployVerticle(app, new DeploymentOptions().setConfig(config(data))).await();
    app.apply(Idempotent.of("b", "k", ONE)).await();
    app.applyEach(
            IntStream.range(0, 1_500).mapToObj(i -> Idempotent.of("a", "k" + i, ONE)).toList())
        .await();
    String url = app.consoleUrl();
    JsonObject scope = JsonObject.of("scope", "a", "olderThanSeconds", null);

    assertThat(act(url, "remove-keys", new JsonObject()))
        .contains("REFUSED", "no keys are selected");
    String preview = act(url, "remove-keys?dryRun=true", scope);
    assertThat(preview).contains("removes 1500 idempotency keys");
    app.apply(Idempotent.of("a", "meanwhile", ONE)).await();
    assertThat(act(url, confirmed("remove-keys", preview), scope)).contains("\"keys\":1501");

    assertThat(app.apply(Idempotent.of("b", "k", ONE).withOutcome()).await())
        .isEqualTo(new Idempotent.Outcome<>(1L, true));
    assertThat(app.apply(Idempotent.of("a", "k999", ONE)).await()).isEqualTo(1_503);
  }

  @Test
  void aHostErasesTheRepliesInAllGroups(@TempDir Path data) throws Exception {
    AppGroups groups = AppGroups.start(vertx, Till.MODEL, config(data)).await();
    Idempotent<Long> keyed = Idempotent.of("a", "k", ONE);
    for (String id : List.of("g1", "g2")) {
      groups.host().createGroup(id, new GroupOptions().setReplicas("n1")).await();
      assertThat(groups.group(id).apply(keyed.withOutcome()).await().isRepeated()).isFalse();
    }
    String url = groups.consoleUrl();
    JsonObject scope = JsonObject.of("scope", "a");

    assertThat(act(url, "erase-replies", new JsonObject()))
        .contains("REFUSED", "no keys are selected");
    String preview = act(url, "erase-replies?dryRun=true", scope);
    assertThat(preview).contains("the replies of 2 idempotency");
    groups.host().replica("g1").setReadOnly(true).await();
    assertThat(act(url, confirmed("erase-replies", preview), scope))
        .contains("the erasure has not ended in 1 groups");
    groups.host().replica("g1").setReadOnly(false).await();
    assertThat(act(url, "erase-replies", scope)).contains("\"keys\":1");

    assertThatThrownBy(() -> groups.group("g2").apply(keyed).await())
        .hasMessageContaining("its reply has been erased");
  }
}
