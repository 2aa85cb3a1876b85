package io.vertxraft.examples.guide;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.AppConsoleOptions;
import io.vertxraft.app.Idempotent;
import io.vertxraft.app.RaftApp;
import io.vertxraft.examples.guide.Newsletter.Forget;
import io.vertxraft.examples.guide.Newsletter.State;
import io.vertxraft.examples.guide.Newsletter.Subscribe;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.FileSearch;
import io.vertxraft.tools.harness.FreePorts;
import io.vertxraft.tools.harness.Launcher;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The procedure of {@code erasure.md}, on three members with real directories. */
class ErasureGuideTest {
  private static final String ADA = "ada-marked@example.org";
  private static final String BOB = "bob@example.org";
  private static final List<String> IDS = List.of("n1", "n2", "n3");

  private final Vertx vertx = PausingClock.install(Vertx.vertx());
  private final String members =
      IDS.stream()
          .map(id -> id + "=127.0.0.1:" + FreePorts.next())
          .collect(Collectors.joining(","));

  @TempDir private Path directory;

  @AfterEach
  void close() {
    vertx.close().await();
  }

  private Future<RaftApp<State>> start(String id) {
    JsonObject config =
        JsonObject.of("bootstrap", "auto", "nodeId", id, "members", members)
            .put("data", directory.resolve(id).toString())
            .put("console", new AppConsoleOptions().setActions(true).toJson());
    RaftApp<State> app = new RaftApp<>(Newsletter.MODEL);
    return vertx.deployVerticle(app, new DeploymentOptions().setConfig(config)).map(app);
  }

  @Test
  void aForgottenReaderIsInNoFileAfterThePurge() throws IOException, InterruptedException {
    List<RaftApp<State>> apps = Future.all(IDS.stream().map(this::start).toList()).await().list();
    RaftApp<State> app = apps.get(0);
    app.apply(Idempotent.of(Newsletter.scopeOf(2), "k", new Subscribe(2, BOB))).await();
    apps.get(1).apply(Idempotent.of(Newsletter.scopeOf(1), "k", new Subscribe(1, ADA))).await();
    apps.forEach(each -> each.node().snapshot().await());

    assertThat(app.apply(new Forget(1)).await()).isTrue();
    for (String id : IDS) {
      Await.until(() -> !FileSearch.containing(directory.resolve(id), ADA).isEmpty());
    }
    String output =
        Launcher.jdkTool("java")
            .arguments(Launcher.LIGHT_JVM)
            .arguments("-cp", System.getProperty("java.class.path"), "io.vertxraft.cli.RaftCtl")
            .arguments("purge", "--url", app.consoleUrl())
            .runChecked();

    assertThat(output).contains("the deleted data is purged on all members");
    assertThat(FileSearch.containing(directory, ADA)).isEmpty();
    for (String id : IDS) {
      assertThat(FileSearch.containing(directory.resolve(id), BOB)).isNotEmpty();
    }
  }
}
