package io.vertxraft.app.scenarios.managed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.google.protobuf.StringValue;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Codec;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.StateValue;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.testkit.TestModel;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The types that need no codec in rows and calls, and classes with a codec within a call. */
class OrdinaryTypesTest {
  /** As Lombok's {@code Value} generates it. */
  static final class Name {
    private final String text;

    public Name(String text) {
      this.text = text;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Name name && text.equals(name.text);
    }

    @Override
    public int hashCode() {
      return text.hashCode();
    }

    @Override
    public String toString() {
      return "Name(text=" + text + ")";
    }
  }

  sealed interface Rule {}

  static final class Off implements Rule {}

  /** Its parameters have other names, as without the compiler's flag, and another order. */
  static final class Between implements Rule {
    @JsonProperty("min")
    private final long low;

    private final long high;
    private final List<Name> users;

    Between(List<Name> arg0, long arg1, long arg2) {
      this.users = List.copyOf(arg0);
      this.low = arg1;
      this.high = arg2;
    }
  }

  record Key(double score, Duration window, YearMonth month, LocalDateTime at, Name name) {}

  record Row(
      OptionalInt count,
      List<OptionalLong> limits,
      OptionalDouble rate,
      EnumSet<TimeUnit> units,
      Deque<Long> recent,
      Queue<String> waiting,
      JsonObject settings,
      JsonArray history,
      Map<Name, Rule> rules) {}

  record State(StateMap<Key, Row> rows) {}

  record Put(Key key, Row row) implements Write<Row> {}

  static final class Limit implements Query<OptionalLong> {
    private final Key key;
    private final int position;

    Limit(Key key, int position) {
      this.key = key;
      this.position = position;
    }
  }

  private static final Key KEY =
      new Key(
          -1.5,
          Duration.ofMinutes(1),
          YearMonth.of(2020, 3),
          LocalDateTime.of(2020, 3, 1, 8, 0),
          new Name("ada"));

  private static Row row(EnumSet<TimeUnit> units) {
    return new Row(
        OptionalInt.empty(),
        List.of(OptionalLong.of(0), OptionalLong.empty()),
        OptionalDouble.of(0.5),
        units,
        new ArrayDeque<>(List.of(2L, 1L)),
        new ArrayDeque<>(List.of("b", "a")),
        new JsonObject().put("a", new JsonObject().put("b", 1.0E23)),
        new JsonArray().add(1).add("x"),
        Map.of(new Name("a"), new Off(), new Name("b"), new Between(List.of(new Name("c")), 1, 2)));
  }

  @Test
  void theyPassThroughWritesRowsEventsAndReplies() {
    TestModel<State> test =
        TestModel.of(
            RaftModel.managed(State.class)
                .event("row", Row.class)
                .write(
                    "put",
                    Put.class,
                    (state, put, ctx) -> {
                      state.rows().put(put.key(), put.row());
                      ctx.emit(put.row());
                      return state.rows().get(put.key());
                    })
                .query(
                    "limit",
                    Limit.class,
                    (state, limit) -> state.rows().get(limit.key).limits().get(limit.position)));

    for (Row row : List.of(row(EnumSet.noneOf(TimeUnit.class)), row(EnumSet.of(TimeUnit.DAYS)))) {
      Row reply = test.apply(new Put(KEY, row));
      assertThat(List.of(reply, test.takeEvents().get(0), test.restart().state().rows().get(KEY)))
          .allSatisfy(
              each ->
                  assertThat(each)
                      .usingRecursiveComparison()
                      .withEqualsForType(JsonObject::equals, JsonObject.class)
                      .isEqualTo(row));
    }
    assertThat(test.state().rows().withPrefix(-1.5).keys()).containsExactly(KEY);
    assertThat(test.read(new Limit(KEY, 0))).hasValue(0);
    assertThat(test.read(new Limit(KEY, 1))).isEmpty();
    assertThat(test.release()).isNotNull();
  }

  record Units() implements Query<EnumSet<TimeUnit>> {}

  record Recent() implements Query<Deque<YearMonth>> {}

  record Echo(JsonObject tree) implements Write<JsonObject> {}

  @Test
  void containersAreRepliesByThemselves() {
    JsonObject tree = new JsonObject().put("b", 1L).put("a", new JsonArray().add(0.5));
    TestModel<State> test =
        TestModel.of(
            RaftModel.managed(State.class)
                .query("units", Units.class, (state, query) -> EnumSet.noneOf(TimeUnit.class))
                .query(
                    "recent",
                    Recent.class,
                    (state, query) -> new ArrayDeque<>(List.of(KEY.month())))
                .write("echo", Echo.class, (state, echo, ctx) -> echo.tree()));

    assertThat(test.read(new Units())).isEmpty();
    assertThat(test.read(new Recent())).containsExactly(KEY.month());
    assertThat(test.apply(new Echo(tree))).isEqualTo(tree);
  }

  static final class Swapped {
    private final String from;
    private final String to;

    Swapped(String arg0, String arg1) {
      this.to = arg0;
      this.from = arg1;
    }
  }

  static class Named {
    private final String from;
    private final String to;

    Named(String to, String from) {
      this.to = to;
      this.from = from;
    }
  }

  record Odd(
      StateMap<Swapped, Swapped> swapped,
      StateValue<Named> named,
      StateValue<JsonObject> tree,
      StateValue<Queue<Long>> queue) {}

  record Send(Swapped route) implements Write<Void> {}

  @Test
  void parametersInAnotherOrderAreMatchedByNameOrRefused() {
    Scripted<Odd> odd =
        new Scripted<>(
            RaftModel.managed(Odd.class).writeVoid("send", Send.class, (state, send, ctx) -> {}));
    Swapped same = new Swapped("a", "a");

    Named named = odd.write(state -> state.named().set(new Named("b", "a"))).state().named().get();

    assertThat(named.from + named.to).isEqualTo("ab");
    for (Swapped each : List.of(new Swapped("a", "b"), new Swapped(null, "b"))) {
      assertThat(each.from).isNotEqualTo(each.to);
      assertThatThrownBy(() -> odd.write(state -> state.swapped().put(same, each)))
          .hasMessageContaining("in the order of the fields");
      assertThatThrownBy(() -> odd.test.apply(new Send(each)))
          .hasMessageContaining("in the order of the fields");
    }
    assertThatThrownBy(() -> odd.write(state -> state.swapped().put(new Swapped("a", "b"), same)))
        .hasMessageContaining("in the order of the fields");
  }

  @Test
  void contentThatWouldChangeIsRefused() {
    Scripted<Odd> odd = new Scripted<>(Odd.class);
    JsonObject cycle = new JsonObject();

    Map.of(
            "holds a java.math.BigDecimal",
            BigDecimal.ONE,
            "holds NaN",
            Double.NaN,
            "no valid string",
            Map.of(1, 2),
            "more than 100 levels",
            cycle.put("self", cycle))
        .forEach(
            (words, content) ->
                assertThatThrownBy(
                        () ->
                            odd.write(
                                state -> state.tree().set(new JsonObject().put("a", content))))
                    .hasMessageContaining(words));
    assertThatThrownBy(() -> odd.write(state -> state.queue().set(new PriorityQueue<>())))
        .hasMessageContaining("would lose its order");
    assertThatThrownBy(() -> odd.write(state -> state.named().set(new Named("a", "b") {})))
        .hasMessageContaining("would be read as a");
    odd.write(state -> state.tree().set(new JsonObject().put("x".repeat(60_000), 1)));
    assertThatThrownBy(() -> odd.write(state -> state.tree().get().put("a", 1)))
        .hasMessageContaining("put the value after the change");
  }

  record Tag(String text) {}

  record Messages(StateValue<StringValue> last) {}

  record Post(Tag tag, StringValue one, Optional<StringValue> maybe, Map<String, StringValue> many)
      implements Write<List<StringValue>> {}

  record Label(Tag tag) implements Write<Void> {}

  record Rename(Name name, Set<Between> rules, OptionalLong limit) implements Write<Void> {}

  record Count(Map<Name, Long> counts) implements Write<Void> {}

  private static final RaftModel<Messages> MESSAGES =
      RaftModel.managed(Messages.class)
          .codec(
              StringValue.class,
              Codec.of(
                  message -> Buffer.buffer(message.toByteArray()),
                  bytes -> StringValue.parseFrom(bytes.getBytes())))
          .codec(
              Tag.class,
              Codec.of(tag -> Buffer.buffer(tag.text()), bytes -> new Tag(bytes.toString())))
          .write(
              "post",
              Post.class,
              (state, post, ctx) -> {
                state.last().set(post.one());
                return List.of(
                    state.last().get(), post.maybe().orElseThrow(), post.many().get("c"));
              })
          .writeVoid("label", Label.class, (state, label, ctx) -> {})
          .writeVoid("rename", Rename.class, (state, rename, ctx) -> {})
          .writeVoid("count", Count.class, (state, count, ctx) -> {});

  private static final Post POST =
      new Post(
          new Tag("t"),
          StringValue.of("a"),
          Optional.of(StringValue.of("")),
          Map.of("c", StringValue.of("c")));

  @Test
  void aClassWithACodecWorksWithinAWriteAndAReply() {
    assertThat(TestModel.of(MESSAGES).apply(POST))
        .map(StringValue::getValue)
        .containsExactly("a", "", "c");
  }

  /** Logs and timers hold this JSON, also that of a class which has a codec but needs none. */
  @Test
  void theJsonOfWritesNeverChanges() {
    Map.of(
            new Label(new Tag("t")),
            "{'tag':{'text':'t'}}",
            POST,
            "{'tag':{'text':'t'},'one':'CgFh','maybe':\r'','many':{'c':'CgFj'}}",
            new Count(Map.of(new Name("a"), 1L)),
            "{'counts':{'a':1}}",
            new Rename(new Name("a"), Set.of(new Between(List.of(), 1, 2)), OptionalLong.of(3)),
            "{'name':{'text':'a'},'rules':[{'high':2,'users':\r[],'min':1}],'limit':3}")
        .forEach(
            (write, json) ->
                assertThat(Model.of(MESSAGES).registered(Kind.WRITE, write).encode(write))
                    .hasToString(json.replace('\'', '"')));
  }

  @Test
  void aRefusalAdvisesACodec() {
    assertThatThrownBy(() -> RaftModel.managed(State.class).event("post", Post.class))
        .hasMessageContainingAll("Post.one", "call codec(type, codec)");
  }
}
