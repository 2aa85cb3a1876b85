package io.vertxraft.app.scenarios.transactional;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.GroupOptions;
import io.vertxraft.NodeInfo;
import io.vertxraft.RaftNode;
import io.vertxraft.StateMachine;
import io.vertxraft.app.AppGroups;
import io.vertxraft.app.Index;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateIndex;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.grpc.GrpcTransport;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.leveldb.LevelDbStorage;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.FileSearch;
import io.vertxraft.tools.harness.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The purge on real directories: with a witness, a member that is down, layers, and hosts. */
@Tag("integration")
class PurgeTest {
  private static final String SECRET = "marked-secret";

  record Note(String text) {}

  record Notes(
      StateMap<String, Note> notes,
      @Index(of = "notes", by = "text") StateIndex<String, Note> byText) {}

  /** Stores rows whose keys and values begin with a text. */
  record Put(String text, int from, int to) implements Write<String> {}

  record Remove(String text, int from, int to) implements Write<Void> {}

  record Size() implements Query<Integer> {}

  private static final RaftModel<Notes> MODEL =
      RaftModel.transactional(Notes.class)
          .write(
              "put",
              Put.class,
              (s, w, ctx) -> {
                for (int i = w.from(); i < w.to(); i++) {
                  s.notes().put(w.text() + i, new Note(w.text() + i + ".".repeat(200)));
                }
                ctx.emit(new Note(w.text()));
                return w.text();
              })
          .writeVoid(
              "remove",
              Remove.class,
              (s, w, ctx) -> {
                for (int i = w.from(); i < w.to(); i++) {
                  s.notes().remove(w.text() + i);
                }
              })
          .event("note", Note.class)
          .query("size", Size.class, (s, q) -> s.notes().size());

  private final Vertx vertx = PausingClock.install(Vertx.vertx());

  private final List<String> deployments = new CopyOnWriteArrayList<>();

  @TempDir private Path directory;

  private String members;

  @AfterEach
  void close() {
    vertx.close().await();
  }

  private void list(String... ids) {
    members =
        Stream.of(ids)
            .map(id -> id + "=127.0.0.1:" + FreePorts.next() + (id.equals("w") ? "/witness" : ""))
            .collect(Collectors.joining(","));
  }

  private JsonObject config(String id) {
    return JsonObject.of("bootstrap", "auto", "nodeId", id, "members", members)
        .put("data", directory.resolve(id).toString());
  }

  private Future<RaftApp<Notes>> start(JsonObject config) {
    RaftApp<Notes> app = new RaftApp<>(MODEL);
    return vertx
        .deployVerticle(app, new DeploymentOptions().setConfig(config))
        .onSuccess(deployments::add)
        .map(app);
  }

  private List<Path> traces() throws IOException {
    return FileSearch.containing(directory, SECRET);
  }

  @Test
  void aMemberThatIsDownIsNamedAndAWitnessIsPurged() throws IOException {
    list("a", "b", "w");
    LevelDbStorage storage =
        LevelDbStorage.create(new LevelDbOptions().setDirectory(directory.resolve("w").toString()));
    RaftNode witness =
        RaftNode.create(
            vertx,
            new RaftAppOptions(config("w")).getRaft(),
            StateMachine.witness(),
            storage,
            GrpcTransport.create(vertx));
    Future<RaftApp<Notes>> first = start(config("a"));
    Future<RaftApp<Notes>> second = start(config("b"));
    Future.all(first, second, witness.start()).await();
    RaftApp<Notes> app = first.result();
    try {
      // This member's session sends nothing more, so the group keeps its reply.
      second.result().apply(new Put(SECRET, 0, 1)).await();
      Await.until(() -> !FileSearch.containing(directory.resolve("w"), SECRET).isEmpty());
      app.apply(new Remove(SECRET, 0, 1)).await();
      assertThat(app.purge().await()).isEmpty();
      assertThat(traces()).isEmpty();
    } finally {
      witness.close().eventually(storage::close).await();
    }

    app.apply(new Put(SECRET, 0, 1)).await();
    app.apply(new Remove(SECRET, 0, 1)).await();
    assertThat(app.purge().await()).containsOnlyKeys("w");
    assertThat(traces()).isEmpty();
  }

  @Test
  void layersLoseTheirRemovedRowsAndReadersKeepTheirEvents() throws IOException {
    list("a");
    JsonObject config = config("a").put("raft", JsonObject.of("stateBytesMax", 8 << 20));
    RaftApp<Notes> app = start(config).await();
    List<String> events = new CopyOnWriteArrayList<>();
    app.events(Note.class, 0).handler(event -> events.add(event.value().text()));
    for (int from = 0; from < 20_000; from += 500) {
      app.apply(new Put(from == 0 ? SECRET : "other", from, from + 500)).await();
    }
    app.node().snapshot().await();
    app.apply(new Remove(SECRET, 0, 500)).await();
    assertThat(traces()).anyMatch(file -> file.toString().contains("raft-app-layer-"));

    assertThat(app.purge().await()).isEmpty();

    assertThat(traces()).isEmpty();
    app.apply(new Put("last", 0, 1)).await();
    Await.until(() -> events.size() == 41);
    vertx.undeploy(deployments.get(0)).await();
    assertThat(start(config).await().read(new Size()).await()).isEqualTo(19_501);
  }

  @Test
  void writesContinueDuringPurgesAndSurviveARestart() throws IOException {
    list("a", "b", "c");
    List<RaftApp<Notes>> apps =
        Future.all(Stream.of("a", "b", "c").map(id -> start(config(id))).toList()).await().list();
    int written = 0;
    for (RaftApp<Notes> app : apps) {
      app.apply(new Put(SECRET, 0, 10)).await();
      app.apply(new Remove(SECRET, 0, 10)).await();
      Future<Map<String, String>> purged = app.purge();
      for (; !purged.isComplete(); written += 5) {
        apps.get(0).apply(new Put("other", written, written + 5)).await();
      }
      assertThat(purged.await()).isEmpty();
      assertThat(traces()).isEmpty();
    }
    Future.all(deployments.stream().map(vertx::undeploy).toList()).await();
    Future<RaftApp<Notes>> first = start(config("a"));
    Future.all(first, start(config("b")), start(config("c"))).await();
    assertThat(first.result().read(new Size()).await()).isPositive().isEqualTo(written);
  }

  @Test
  void hostsPurgeAllGroupsAndNameAStoppedReplica() throws IOException {
    list("n1", "n2", "n3");
    List<AppGroups> hosts =
        Future.all(
                Stream.of("n1", "n2", "n3")
                    .map(id -> AppGroups.start(vertx, MODEL, config(id)))
                    .toList())
            .await()
            .list();
    AppGroups first = hosts.get(0);
    Await.until(() -> first.host().status().await().nodes().stream().allMatch(NodeInfo::up));
    first.host().createGroup("all", new GroupOptions().setReplicas("n1", "n2", "n3")).await();
    first.host().createGroup("remote", new GroupOptions().setReplicas("n2")).await();
    first.host().createGroup("ended", new GroupOptions().setReplicas("n3")).await();
    for (String group : List.of("all", "remote", "ended")) {
      first.group(group).apply(new Put(SECRET, 0, 10)).await();
      first.group(group).apply(new Put("other", 0, 10)).await();
    }
    first.group("all").apply(new Remove(SECRET, 0, 10)).await();
    first.group("remote").apply(new Remove(SECRET, 0, 10)).await();
    first.host().destroyGroup("ended").await();
    hosts.get(2).host().stopReplica("all").await();

    assertThat(first.purge().await()).containsOnlyKeys("n3");
    assertThat(traces()).isNotEmpty().allMatch(file -> file.startsWith(directory.resolve("n3")));

    hosts.get(2).host().startReplica("all").await();
    hosts.get(2).host().replica("all").whenReady().await();
    assertThat(first.purge().await()).isEmpty();
    assertThat(traces()).isEmpty();
    assertThat(first.group("remote").read(new Size()).await()).isEqualTo(10);

    first.group("all").apply(new Put(SECRET, 0, 10)).await();
    first.group("all").apply(new Remove(SECRET, 0, 10)).await();
    assertThat(first.purge("all").await()).isEmpty();
    assertThat(traces()).isEmpty();
  }
}
