package io.vertxraft.scenarios.vertx;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.WriteStream;
import io.vertxraft.Bootstrap;
import io.vertxraft.Command;
import io.vertxraft.Member;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftVerticle;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.StateMachine;
import io.vertxraft.testkit.LocalNetwork;
import io.vertxraft.testkit.MemoryStorage;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Exceptions in a state machine's snapshot callbacks, on real Vert.x contexts. */
class SnapshotCallbacksTest {
  private static final String MESSAGE = "thrown by the state machine";
  private static final Buffer STATE = Buffer.buffer("state");

  private final Vertx vertx = Vertx.vertx().exceptionHandler(logged -> {});
  private final MemoryStorage storage = new MemoryStorage();
  private final RaftOptions options =
      new RaftOptions()
          .setBootstrap(Bootstrap.AUTO)
          .setNodeId("n1")
          .setMembers(List.of(new Member("n1", "local", 1)));

  private Function<SnapshotWriter, Future<Void>> save = writer -> writer.write(STATE);
  private Function<SnapshotReader, Future<Void>> load;

  @AfterEach
  void close() throws Exception {
    vertx.close().await();
  }

  private static void explode() {
    throw new IllegalStateException(MESSAGE);
  }

  /** A future that only the failed callback would have completed. */
  private static Future<Void> never(Object started) {
    assertThat(started).isNotNull();
    return Promise.<Void>promise().future();
  }

  static Stream<Named<Function<SnapshotReader, Future<Void>>>> loads() {
    return Stream.of(
        Named.of("load", reader -> reader.load(state -> explode())),
        Named.of("onSuccess", reader -> reader.read().onSuccess(s -> explode()).mapEmpty()),
        Named.of(
            "onSuccess of a derived future",
            reader ->
                reader
                    .read()
                    .map(Buffer::toString)
                    .timeout(1, MINUTES)
                    .compose(Future::succeededFuture)
                    .onSuccess(text -> explode())
                    .mapEmpty()),
        Named.of("handler", reader -> never(reader.file("state").handler(s -> explode()))),
        Named.of(
            "endHandler",
            reader -> never(reader.file("state").endHandler(v -> explode()).handler(s -> {}))));
  }

  static Stream<Named<Function<SnapshotWriter, Future<Void>>>> saves() {
    return Stream.of(
        Named.of("end", writer -> never(writer.write(STATE).onSuccess(v -> explode()))),
        Named.of("write", writer -> writer.file("a").write(STATE).onSuccess(v -> explode())),
        Named.of(
            "drainHandler",
            writer -> {
              WriteStream<Buffer> file = writer.file("a").setWriteQueueMaxSize(1);
              file.write(STATE);
              return never(file.drainHandler(v -> explode()));
            }));
  }

  @ParameterizedTest
  @MethodSource("loads")
  void a_load_callback_that_throws_fails_the_member(Function<SnapshotReader, Future<Void>> load)
      throws Exception {
    this.load = load;

    assertThatThrownBy(this::restartFromSnapshot).hasStackTraceContaining(MESSAGE);
  }

  @Test
  void a_load_callback_that_throws_on_a_worker_fails_the_member() {
    options.setStateMachineThreading(ThreadingModel.WORKER);
    load = reader -> reader.read().onSuccess(state -> explode()).mapEmpty();

    assertThatThrownBy(this::restartFromSnapshot).hasStackTraceContaining(MESSAGE);
  }

  @Test
  void an_unrelated_exception_on_the_same_context_does_not_fail_the_load() throws Exception {
    load =
        reader -> {
          Vertx.currentContext().runOnContext(v -> explode());
          return Future.all(reader.read(), reader.read()).mapEmpty();
        };

    assertThat(restartFromSnapshot().apply(STATE).await()).isEqualTo(STATE);
  }

  @ParameterizedTest
  @MethodSource("saves")
  void a_save_callback_that_throws_fails_the_save_only(Function<SnapshotWriter, Future<Void>> save)
      throws Exception {
    this.save = save;
    RaftNode node = start();
    node.apply(STATE).await();

    assertThatThrownBy(() -> node.snapshot().await()).hasStackTraceContaining(MESSAGE);
    assertThat(node.apply(STATE).await()).isEqualTo(STATE);
  }

  private RaftNode restartFromSnapshot() throws Exception {
    RaftNode node = start();
    node.apply(STATE).await();
    node.snapshot().await();
    node.close().await();
    return start();
  }

  private RaftNode start() throws Exception {
    RaftVerticle verticle =
        new RaftVerticle(options, new Echo(), storage, new LocalNetwork().transport());
    vertx.deployVerticle(verticle).await();
    verticle.node().whenReady().await();
    return verticle.node();
  }

  private final class Echo implements StateMachine {
    @Override
    public Future<List<Buffer>> apply(List<Command> batch) {
      return Future.succeededFuture(batch.stream().map(Command::payload).toList());
    }

    @Override
    public Future<Void> saveSnapshot(SnapshotWriter writer) {
      return save.apply(writer);
    }

    @Override
    public Future<Void> loadSnapshot(SnapshotReader reader) {
      return load.apply(reader);
    }
  }
}
