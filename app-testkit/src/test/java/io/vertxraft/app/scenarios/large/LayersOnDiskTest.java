package io.vertxraft.app.scenarios.large;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Bootstrap;
import io.vertxraft.Consistency;
import io.vertxraft.Member;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftException;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStatus;
import io.vertxraft.StateMachine;
import io.vertxraft.app.Query;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.member.HostedModels;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.Layering;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.Registered;
import io.vertxraft.app.impl.model.Replies;
import io.vertxraft.app.scenarios.large.Shop.Count;
import io.vertxraft.app.scenarios.large.Shop.Fill;
import io.vertxraft.app.scenarios.large.Shop.First;
import io.vertxraft.app.scenarios.large.Shop.WithCustomers;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.impl.layers.LayerSizes;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.leveldb.LevelDbStorage;
import io.vertxraft.testkit.LocalNetwork;
import io.vertxraft.tools.harness.Await;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three members with layers in their storage directories. */
@Tag("integration")
class LayersOnDiskTest {
  private static final List<String> IDS = List.of("n1", "n2", "n3");
  private static final Layering SMALL =
      new Layering(new LayerSizes(1024, 16 * 1024), 1, 32 * 1024, 8 * 1024);
  private static final int ORDERS = 3_000;
  private static final int STEP = 100;

  @TempDir Path directory;

  private final Vertx vertx = PausingClock.install(Vertx.vertx());
  private final LocalNetwork network = new LocalNetwork();
  private final Map<String, RaftNode> nodes = new TreeMap<>();
  private final Map<String, LevelDbStorage> storages = new TreeMap<>();
  private Model<?> model = Model.of(Shop.release(First.class));

  @BeforeEach
  void fillAndSave() {
    IDS.forEach(this::start);
    fill(0, ORDERS, "a");
    IDS.forEach(this::save);
  }

  @AfterEach
  void stopAll() {
    List.copyOf(nodes.keySet()).forEach(this::stop);
    await(vertx.close());
  }

  private static <T> T await(Future<T> future) {
    return Await.result(future.toCompletionStage());
  }

  private void start(String id) {
    RaftOptions options =
        new RaftOptions()
            .setBootstrap(Bootstrap.AUTO)
            .setNodeId(id)
            .setForwardToLeader(true)
            .setElectionTimeoutMs(500)
            .setStorageStallMs(60_000);
    options.getSnapshots().setRetainEntries(0).setRetainForFollowersBytesMax(0);
    IDS.forEach(each -> options.addMember(new Member(each, "local", 1 + IDS.indexOf(each))));
    storages.put(
        id,
        LevelDbStorage.create(new LevelDbOptions().setDirectory(directory.resolve(id).toString())));
    StateMachine machine = new HostedModels(vertx, model, options).apply(id).layering(SMALL);
    nodes.put(id, RaftNode.create(vertx, options, machine, storages.get(id), network.transport()));
    await(nodes.get(id).start());
  }

  private void stop(String id) {
    await(nodes.remove(id).close());
    await(storages.remove(id).close());
  }

  private RaftStatus status(String id) {
    return await(nodes.get(id).status());
  }

  /** Repeats an idempotent call while the group has no leader or the member has no state. */
  private static <T> T retried(Supplier<Future<T>> call) {
    return Await.value(
            "a call that succeeds",
            () -> {
              Future<T> attempt = call.get();
              await(attempt.otherwiseEmpty());
              assertThat(attempt.cause() instanceof RaftException.Fatal)
                  .as("%s", attempt)
                  .isFalse();
              return attempt;
            },
            Future::succeeded)
        .result();
  }

  private void fill(long from, long to, String note) {
    for (long at = from; at < to; at += STEP) {
      Write<Void> write = new Fill(at, at + STEP, note);
      Buffer command = Frame.of(model.writeOf(write), write).toBuffer();
      Replies.decode(model.writeOf(write), retried(() -> nodes.get("n1").apply(command)));
    }
  }

  private long count(String id, String note) {
    Query<Long> query = new Count(note);
    Registered<?> type = model.registered(Registered.Kind.QUERY, query);
    Buffer reply =
        retried(
            () -> nodes.get(id).read(Consistency.LINEARIZABLE, Frame.of(type, query).toBuffer()));
    return Replies.<Long>decodeRevised(type, reply).value();
  }

  private void save(String id) {
    count(id, "a");
    await(nodes.get(id).snapshot());
  }

  private String leader() {
    return Await.value("a leader", () -> status("n1").getLeaderId());
  }

  private String follower() {
    return leader().equals("n3") ? "n2" : "n3";
  }

  /** Changes a byte in the middle of every tenth layer of each snapshot, and of the first. */
  private void corrupt(String id) throws IOException {
    try (Stream<Path> all = Files.walk(directory.resolve(id).resolve("snapshots"))) {
      for (Path layer : all.filter(path -> path.toString().matches(".*-layer-\\d+0")).toList()) {
        try (RandomAccessFile file = new RandomAccessFile(layer.toFile(), "rw")) {
          file.seek(file.length() / 2);
          file.writeInt(0x55aa55aa);
        }
      }
    }
  }

  private void assertRefilled(String id) {
    Await.until(() -> status(id).getSnapshots().getInstalled() > 0 && !status(id).isIsolated());
    assertThat(count(id, "a")).isEqualTo(ORDERS);
    fill(0, ORDERS, "b");
    assertThat(count(id, "b")).isEqualTo(ORDERS);
    assertThat(status(id).getAlarms()).noneMatch(alarm -> RaftAlarm.isCritical(alarm.getCode()));
    assertThat(status(id).getSnapshots().getReceivedBytes())
        .isLessThan(status(leader()).getSnapshots().getBytes() / 2);
  }

  @Test
  void aMemberThatReturnsReceivesOnlyTheLayersThatItLacks() {
    String id = follower();
    stop(id);
    for (int round = 0; round < 3; round++) {
      fill(ORDERS + round * STEP, ORDERS + (round + 1) * STEP, "c");
      nodes.keySet().forEach(this::save);
    }
    start(id);
    assertRefilled(id);
  }

  @Test
  void aStartedMemberFindsCorruptLayersAndReplacesThem() throws IOException {
    String id = follower();
    stop(id);
    corrupt(id);
    start(id);
    assertRefilled(id);
  }

  @Test
  void soDoesOneThatBuildsAnIndexFromThem() throws IOException {
    String id = follower();
    stop(id);
    corrupt(id);
    model = Model.of(Shop.release(WithCustomers.class));
    start(id);
    assertRefilled(id);
  }

  @Test
  void aLeaderWhoseHandlerMeetsThemReturnsNoWrongResult() throws IOException {
    String id = leader();
    corrupt(id);
    fill(0, ORDERS, "a");
    Await.until(() -> status(id).getSnapshots().getInstalled() > 0);
    assertThat(count(id, "a")).isEqualTo(ORDERS);
    await(nodes.get(id).transferLeadership(id).otherwiseEmpty());
    fill(0, ORDERS, "b");
    IDS.forEach(each -> assertThat(count(each, "b")).isEqualTo(ORDERS));
  }
}
