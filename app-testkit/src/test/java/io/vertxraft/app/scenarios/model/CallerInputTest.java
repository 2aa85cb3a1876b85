package io.vertxraft.app.scenarios.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.annotation.JsonValue;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteHandler;
import io.vertxraft.app.impl.member.HttpOutcome;
import io.vertxraft.app.testkit.TestCluster;
import io.vertxraft.app.testkit.TestModel;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A caller's bad input is refused early, with a 4xx status and without an alarm. */
class CallerInputTest {
  private static final int COMMAND_BYTES_MAX = 100_000;
  private static final AtomicInteger ENCODED = new AtomicInteger();

  record State(StateMap<String, JsonObject> rows) {}

  record Put(String key, JsonObject payload) implements Write<Void> {}

  record Get(String key) implements Query<JsonObject> {}

  record PutLater(JsonObject payload) implements Write<Void> {}

  record Relay(JsonObject payload, boolean isFirst) implements Write<Relayed> {}

  record Relayed(List<JsonObject> payloads) {}

  record Item(String text) {
    @JsonValue
    String counted() {
      ENCODED.incrementAndGet();
      return text;
    }
  }

  record Load(List<Item> list, Set<Item> set) implements Write<Void> {}

  private static RaftModel<State> model(boolean isTransactional) {
    return (isTransactional ? RaftModel.transactional(State.class) : RaftModel.managed(State.class))
        .writeVoid("put", Put.class, (s, put, ctx) -> s.rows().put(put.key(), put.payload()))
        .writeVoid(
            "later",
            PutLater.class,
            (s, put, ctx) -> ctx.schedule(Duration.ofSeconds(1), new Put("k", put.payload())))
        .writeVoid("load", Load.class, (s, load, ctx) -> {})
        .write(
            "relay",
            Relay.class,
            (s, relay, ctx) -> {
              JsonObject wrapped = JsonObject.of("body", JsonObject.of("data", relay.payload()));
              if (relay.isFirst()) {
                ctx.schedule(Duration.ofHours(1), new Relay(wrapped, false));
                ctx.emit(new Relayed(List.of(wrapped)));
              }
              return new Relayed(List.of(wrapped));
            })
        .event("relayed", Relayed.class)
        .query("get", Get.class, (s, get) -> s.rows().get(get.key()));
  }

  @RegisterExtension
  final TestCluster cluster =
      TestCluster.of(1, model(true))
          .configure(
              options -> {
                options.getRaft().setCommandBytesMax(COMMAND_BYTES_MAX).setStateBytesMax(200_000);
                options.getClient().setBytesInFlightMax(COMMAND_BYTES_MAX);
              });

  private static JsonObject nested(int levels) {
    JsonObject json = JsonObject.of("a", 1);
    for (int i = 1; i < levels; i++) {
      json = JsonObject.of("a", json);
    }
    return json;
  }

  private static JsonObject text(int length) {
    return JsonObject.of("a", "x".repeat(length));
  }

  private static void assertStatus(Future<?> call, int status, String text) {
    Throwable failure = catchThrowable(call::await);
    assertThat(failure).hasMessageContaining(text);
    assertThat(HttpOutcome.of(failure).status()).isEqualTo(status);
  }

  @Test
  void aLargeWriteIsRejectedBeforeItIsEncodedWhole() {
    RaftApp<?> app = cluster.leader();
    List<Item> items =
        IntStream.range(0, 5_000).mapToObj(i -> new Item(i + "x".repeat(1_000))).toList();

    for (Load load :
        List.of(
            new Load(items, Set.of()),
            new Load(List.of(), items.stream().collect(Collectors.toSet())))) {
      ENCODED.set(0);
      assertStatus(app.apply(load), 413, "exceeds 100000 bytes");
      assertThat(ENCODED.get()).isLessThan(250);
    }
    ENCODED.set(0);
    Load small = new Load(items.subList(0, 1), Set.of());
    assertStatus(app.applyEach(Collections.nCopies(5_000, small)), 413, "the writes before it");
    assertThat(ENCODED.get()).isLessThan(500);

    app.apply(new Load(items.subList(0, 99), Set.of())).await();
  }

  @Test
  void aWriteHasAtMost256LevelsAndItsHandlerMayAddMore() {
    AppClient client = cluster.client();

    assertThat(client.apply(new Relay(nested(255), true)).await().payloads()).hasSize(1);
    assertStatus(client.apply(new Relay(nested(256), true)), 400, "more than 256 levels");
    assertStatus(client.apply(new Relay(nested(50_000), true)), 400, "more than 256 levels");
  }

  @Test
  void aWriteThatCannotBeEncodedIsTheCallersFault() {
    JsonObject infinite = new JsonObject("{\"a\":1e400}");

    assertStatus(cluster.client().apply(new Put("k", infinite)), 400, "cannot be encoded");
  }

  @Test
  void effectsBeyondALogEntryAreTheCallersFault() {
    RaftApp<?> app = cluster.leader();

    assertStatus(app.apply(new Relay(text(60_000), true)), 422, "commandBytesMax");
    assertStatus(app.apply(new Relay(text(40_000), true)), 422, "commandBytesMax");
  }

  @Test
  void aFullStateIsInsufficientStorage() {
    AppClient client = cluster.client();
    client.apply(new Put("a", text(90_000))).await();
    client.apply(new Put("b", text(90_000))).await();

    assertStatus(client.apply(new Put("c", text(90_000))), 507, "stateBytesMax");
  }

  @Test
  void writesThatWaitForAStreamAreLimitedInBytes() {
    AppClient client = cluster.client();
    cluster.kill("n1");
    client.events();
    Future<Void> first = client.apply(new Put("a", text(60_000)));
    Future<Void> second = client.apply(new Put("b", text(60_000)));

    assertStatus(client.apply(new Put("c", text(1))), 503, "bytesInFlightMax");
    cluster.restart("n1");
    Future.all(first, second).await();
    client.apply(new Put("c", text(1))).await();
  }

  /** A {@link TestModel} throws an {@link AssertionError} for whatever raises the alarm. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void dataThatNoRowCanHoldIsRefusedWithoutAnAlarm(boolean isTransactional) {
    TestModel<State> test = TestModel.of(model(isTransactional));
    String longKey = "k".repeat(5_000);

    for (Runnable call :
        List.<Runnable>of(
            () -> test.apply(new Put("k", nested(101))),
            () -> test.apply(new Put("k", text(1 << 20))),
            () -> test.apply(new Put(longKey, text(1))),
            () -> test.read(new Get(longKey)))) {
      assertThatThrownBy(call::run)
          .hasMessageContainingAll("rows", "has more than")
          .isInstanceOfSatisfying(
              CommandRefusedException.class,
              refusal -> {
                assertThat(refusal.kind()).isEqualTo(WriteHandler.FAILED);
                assertThat(HttpOutcome.of(refusal)).isEqualTo(new HttpOutcome(422, "INVALID_DATA"));
              });
    }
    assertThat(test.read(new Get("k"))).isNull();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aTimerHasNoCallerSoItsFailureRaisesTheAlarm(boolean isTransactional) {
    TestModel<State> test = TestModel.of(model(isTransactional));
    test.apply(new PutLater(nested(101)));

    assertThatThrownBy(() -> test.advance(Duration.ofSeconds(2)))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("100 levels");
  }
}
