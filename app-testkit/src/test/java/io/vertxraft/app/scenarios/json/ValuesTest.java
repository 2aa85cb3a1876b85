package io.vertxraft.app.scenarios.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Codec;
import io.vertxraft.CodecException;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateValue;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.scenarios.OwnState;
import io.vertxraft.app.testkit.TestModel;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Writes, queries and replies arrive as they were sent, or the call says why not. */
class ValuesTest {
  sealed interface Payment {}

  record Cash(BigDecimal amount) implements Payment {}

  record Card(@JsonProperty("pan") String number) implements Payment {}

  enum Reset implements Write<Boolean> {
    ALL {}
  }

  record Order(List<Payment> payments, LocalDate day, Instant at, JsonObject extra, Buffer raw)
      implements Write<Order> {
    @SuppressWarnings("unused")
    public boolean isEmpty() {
      return payments.isEmpty();
    }
  }

  record Find(String name) implements Query<Optional<String>> {}

  record Ranking() implements Query<Map<String, Integer>> {}

  record Loose(Object value) implements Write<Long> {}

  record Box(Object value) {}

  record MakeBox() implements Write<Box> {}

  record Raw(String text) implements Write<Buffer> {}

  static class Last {

    int boxes;
  }

  private static final RaftModel<Last> MODEL =
      OwnState.model(Last.class, Last::new)
          .write("order", Order.class, (s, order, ctx) -> order)
          .write("reset", Reset.class, (s, reset, ctx) -> true)
          .write("loose", Loose.class, (s, loose, ctx) -> 0L)
          .write("box", MakeBox.class, (s, make, ctx) -> new Box((long) ++s.boxes))
          .query("find", Find.class, (s, q) -> Optional.of(q.name()).filter(n -> !n.equals("no")))
          .query("ranking", Ranking.class, (s, q) -> ranking());

  private final TestModel<Last> model = TestModel.of(MODEL);

  private static Map<String, Integer> ranking() {
    Map<String, Integer> ranking = new LinkedHashMap<>();
    List.of("z", "a", "m").forEach(name -> ranking.put(name, ranking.size()));
    return ranking;
  }

  @Test
  void commonTypesNeedNoAnnotations() {
    Order order =
        new Order(
            List.of(new Cash(new BigDecimal("98765432109876.54320")), new Card("\ud83d 4")),
            LocalDate.of(2030, 1, 2),
            Instant.ofEpochSecond(5, 7),
            new JsonObject().put("b", 1).put("a", new JsonArray().add("x")),
            Buffer.buffer("bytes"));

    assertThat(model.apply(order)).isEqualTo(order);

    assertThat(model.apply(Reset.ALL)).isTrue();
    assertThat(model.read(new Find(""))).contains("");
    assertThat(model.read(new Find("no"))).isEmpty();
    assertThat(model.read(new Ranking()).keySet()).containsExactly("z", "a", "m");
  }

  @Test
  void aWriteAndItsReplyMayHaveOptionals() {
    record Change(Optional<Payment> payment, List<Optional<Long>> limits)
        implements Write<Change> {}
    TestModel<Last> echo = TestModel.of(MODEL.write("change", Change.class, (s, w, ctx) -> w));

    for (Change change :
        List.of(
            new Change(Optional.of(new Card("4")), List.of(Optional.of(1L), Optional.empty())),
            new Change(Optional.empty(), List.of()))) {
      assertThat(echo.apply(change)).isEqualTo(change);
    }
    assertThatThrownBy(() -> echo.apply(new Change(null, List.of())))
        .hasMessageContaining(".payment would arrive with another value");
  }

  @Test
  void setsAndMapsInAWriteIterateAlikeOnEveryMember() {
    record Plan(Set<DayOfWeek> days, Map<DayOfWeek, String> notes) implements Write<String> {}
    TestModel<Last> planner =
        TestModel.of(
            MODEL.write("plan", Plan.class, (s, plan, ctx) -> plan.days() + " " + plan.notes()));
    Set<DayOfWeek> days = Set.of(DayOfWeek.SUNDAY, DayOfWeek.MONDAY, DayOfWeek.FRIDAY);

    assertThat(planner.apply(new Plan(days, Map.of(DayOfWeek.MONDAY, "m", DayOfWeek.FRIDAY, "f"))))
        .isEqualTo("[FRIDAY, MONDAY, SUNDAY] {FRIDAY=f, MONDAY=m}");
  }

  @Test
  void theOrderOfAMapOrSetInAWriteArrives() {
    record Rules(Map<String, Integer> ranks, Set<String> names) implements Write<String> {}
    TestModel<Last> rules =
        TestModel.of(MODEL.write("rules", Rules.class, (s, write, ctx) -> write.toString()));

    assertThat(rules.apply(new Rules(ranking(), ranking().keySet())))
        .isEqualTo("Rules[ranks={z=0, a=1, m=2}, names=[z, a, m]]");
  }

  static class Ranks implements Write<String> {
    Map<String, Integer> hashed = new HashMap<>();
    Map<String, Integer> sorted = new TreeMap<>();
  }

  @Test
  void theInitializerOfAWriteLosesNoOrder() {
    TestModel<Last> rules =
        TestModel.of(MODEL.write("ranks", Ranks.class, (s, write, ctx) -> write.hashed.toString()));
    Ranks ranks = new Ranks();

    ranks.hashed = ranking();
    assertThat(rules.apply(ranks)).isEqualTo("{z=0, a=1, m=2}");
    ranks.sorted = ranking();
    assertThatThrownBy(() -> rules.apply(ranks)).hasMessageContaining("sorted would arrive in");
  }

  @Test
  void aRefusalNeedsNoMessage() {
    record Fail() implements Write<Void> {}
    TestModel<Last> failing =
        TestModel.of(
            MODEL.writeVoid(
                "fail",
                Fail.class,
                (s, write, ctx) -> {
                  throw new CommandRefusedException("INVALID", null);
                }));

    assertThatThrownBy(() -> failing.apply(new Fail()))
        .isInstanceOf(CommandRefusedException.class)
        .hasMessage("INVALID");
  }

  @Test
  void aValueThatWouldChangeFailsAtItsFirstUseWithItsProperty() {
    assertThatThrownBy(() -> model.apply(new Loose(1L)))
        .hasMessageContainingAll("write 'loose'", Loose.class.getName(), "$.value")
        .isInstanceOfSatisfying(CodecException.class, e -> assertThat(e.isApplied()).isFalse());
    assertThatThrownBy(() -> model.apply(new MakeBox()))
        .hasMessageContainingAll("write 'box'", "was applied", "$.value")
        .isInstanceOfSatisfying(CodecException.class, e -> assertThat(e.isApplied()).isTrue());
    assertThat(model.state().boxes).isEqualTo(1);
  }

  @Test
  void aQueryThatThrowsFailsOnlyThatRead() {
    assertThatThrownBy(() -> model.read(new Find(null)))
        .hasMessageContainingAll("query 'find'", "NullPointerException");
    assertThat(model.read(new Find("x"))).contains("x");
  }

  @Test
  void aCodecReplacesJson() {
    List<String> decoded = new CopyOnWriteArrayList<>();
    Codec<Raw> text =
        Codec.of(
            raw -> Buffer.buffer(raw.text()),
            bytes -> {
              decoded.add(bytes.toString());
              return new Raw(bytes.toString());
            });
    RaftModel<Last> custom =
        OwnState.model(Last.class, Last::new)
            .codec(Raw.class, text)
            .codec(Buffer.class, Codec.buffer())
            .write("raw", Raw.class, (s, raw, ctx) -> Buffer.buffer(raw.text() + "!"));

    assertThat(TestModel.of(custom).apply(new Raw("not json"))).hasToString("not json!");
    assertThat(decoded).containsOnly("not json");
  }

  @Test
  void anApplicationsMapperDecidesTheNames() {
    record State(StateValue<String> last) {}
    record Rename(String newName) implements Write<Void> {}
    ObjectMapper snakes =
        new ObjectMapper().setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);
    Model<State> snaked =
        Model.of(
            RaftModel.managed(snakes, State.class)
                .writeVoid("rename", Rename.class, (s, w, ctx) -> {}));

    assertThat(snaked.tagged(Kind.WRITE, "rename").encode(new Rename("a")))
        .hasToString("{\"new_name\":\"a\"}");
  }

  @Test
  void anEmptyOptionalOfATreeOrAnotherOptionalArrivesEmpty() {
    record Patch(Optional<JsonNode> tree, Optional<Optional<String>> name)
        implements Write<Patch> {}
    Patch empty = new Patch(Optional.empty(), Optional.empty());

    assertThat(TestModel.of(MODEL.write("patch", Patch.class, (s, w, ctx) -> w)).apply(empty))
        .isEqualTo(empty);
  }

  @Test
  void anOlderReaderIgnoresTheFieldsThatAnEventHasGained() {
    record Job(long id, List<String> tags) {}
    record Id(long id) {}
    Buffer newer =
        Model.of(MODEL.event("job", Job.class))
            .tagged(Kind.EVENT, "job")
            .encode(new Job(7, List.of("a")));

    assertThat(Model.of(MODEL.event("job", Id.class)).tagged(Kind.EVENT, "job").decode(newer))
        .isEqualTo(new Id(7));
  }

  @Test
  void aQueryThatChangesTheStateFailsItsTest() {
    record Next() implements Query<Integer> {}
    TestModel<Last> changing = TestModel.of(MODEL.query("next", Next.class, (s, q) -> ++s.boxes));

    assertThatThrownBy(() -> changing.read(new Next()))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("query 'next'", "changed the state");
  }
}
