package io.vertxraft.app.scenarios.managed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Codec;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.StateValue;
import io.vertxraft.app.Write;
import java.io.IOException;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** What the handlers of a managed model can store, and what happens when they fail. */
class ManagedWritesTest {
  record User(String name, @JsonIgnore byte[] hash, List<String> roles) {
    @Override
    public String name() {
      return "hidden";
    }
  }

  record Link(Optional<Link> next) {}

  record Salted(String password) {
    Salted {
      password = password + "+salt";
    }
  }

  record Sorted(List<Integer> numbers) {
    Sorted {
      Collections.sort(numbers);
    }
  }

  record State(
      StateMap<String, User> users,
      StateMap<String, String> texts,
      StateValue<Link> chain,
      StateMap<Salted, Salted> salted,
      StateValue<Sorted> sorted) {}

  record Tick() implements Write<Void> {}

  record Ticked() {}

  record Sneak() implements Query<Integer> {}

  private final Scripted<State> model =
      new Scripted<>(
          RaftModel.managed(State.class)
              .writeVoid("tick", Tick.class, (state, tick, ctx) -> ctx.emit(new Ticked()))
              .query("sneak", Sneak.class, (state, query) -> state.texts().remove("a").length())
              .event("ticked", Ticked.class));

  private void assertFails(Consumer<State> handler, String... words) {
    assertThatThrownBy(() -> model.write(handler))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll(words);
  }

  @Test
  void everyComponentIsStoredWhateverItsAccessorAndAnnotations() {
    model.write(state -> state.users().put("ada", new User("Ada", new byte[] {7}, List.of("a"))));

    User loaded = model.test.restart().state().users().get("ada");

    assertThat(loaded.hash()).containsExactly(7);
    assertThat(loaded).asString().contains("name=Ada");
    assertThatThrownBy(() -> loaded.roles().add("b"))
        .isInstanceOf(UnsupportedOperationException.class);
  }

  @Test
  void anExceptionUndoesRowsTimersAndEvents() {
    long[] kept = new long[1];
    model.call((state, ctx) -> kept[0] = ctx.schedule(Duration.ofSeconds(5), new Tick()));

    assertThatThrownBy(
            () ->
                model.call(
                    (state, ctx) -> {
                      state.texts().put("a", "b");
                      ctx.cancel(kept[0]);
                      ctx.schedule(Duration.ofSeconds(1), new Tick());
                      ctx.emit(new Ticked());
                      state.users().get("nobody").roles().clear();
                    }))
        .hasMessageContainingAll("write 'run'", "no effect")
        .hasCauseInstanceOf(NullPointerException.class);

    assertThat(model.state().texts().isEmpty()).isTrue();
    assertThat(model.test.restart().advance(Duration.ofSeconds(4)).takeEvents()).isEmpty();
    assertThat(model.test.advance(Duration.ofSeconds(1)).takeEvents()).hasSize(1);
  }

  @Test
  void aCheckedExceptionIsUndoneToo() {
    assertFails(
        state -> {
          state.texts().put("a", "b");
          ManagedWritesTest.<RuntimeException>throwAs(new IOException("as in Kotlin"));
        },
        "as in Kotlin",
        "no effect");

    assertThat(model.state().texts().isEmpty()).isTrue();
  }

  @SuppressWarnings("unchecked")
  private static <E extends Exception> void throwAs(Exception checked) throws E {
    throw (E) checked;
  }

  @Test
  void anErrorStopsTheMember() {
    assertFails(
        state -> {
          throw new StackOverflowError();
        },
        "a member would stop");
  }

  @Test
  void onlyAWriteCanChangeTheState() {
    model.write(state -> state.texts().put("a", "b"));

    assertThatThrownBy(() -> model.test.read(new Sneak()))
        .hasMessageContaining("texts can be changed only by the handler of a write");
    assertThatThrownBy(() -> model.state().texts().clear())
        .isInstanceOf(IllegalStateException.class);
    assertThat(model.state().texts().get("a")).isEqualTo("b");
  }

  @Test
  void aRowThatCouldNotBeReadAgainFailsItsWrite() {
    assertFails(state -> state.texts().put(null, "a"), "texts", "the key is null");
    assertFails(state -> state.texts().put("a", null), "texts", "call remove");
    assertFails(
        state -> state.salted().put(new Salted("a"), new Salted("b")), "changes when it is read");
    assertFails(
        state -> state.sorted().set(new Sorted(new ArrayList<>(List.of(2, 1)))),
        "the constructor of Sorted threw");
  }

  @Test
  void aRowHasLimits() {
    model.write(state -> state.texts().put("k".repeat(4_094), "v".repeat(1024 * 1024 - 2)));
    model.write(state -> state.chain().set(chain(100)));
    assertThat(model.test.restart().state().chain().get()).isEqualTo(chain(100));

    assertRefused(state -> state.texts().put("k".repeat(4_095), ""), "more than 4096 bytes");
    assertRefused(state -> state.texts().put("k", "\u00e9".repeat(512 * 1024)), "1048576 bytes");
    assertRefused(
        state -> state.users().put("k", new User("", null, Collections.nCopies(1 << 30, "role"))),
        "split it into several rows");
    assertRefused(state -> state.chain().set(chain(101)), "more than 100 levels");
  }

  private void assertRefused(Consumer<State> handler, String words) {
    assertThatThrownBy(() -> model.write(handler))
        .isInstanceOf(CommandRefusedException.class)
        .hasMessageContaining(words);
  }

  private static Link chain(int length) {
    return new Link(length == 1 ? Optional.empty() : Optional.of(chain(length - 1)));
  }

  @Test
  void aValueThatIsChangedInPlaceMustBeStoredAgain() {
    model.write(state -> state.users().put("ada", new User("Ada", new byte[1], null)));

    assertFails(state -> state.users().get("ada").hash()[0]++, "users at ada", "put the value");
    assertFails(
        state -> {
          List<String> roles = new ArrayList<>();
          state.users().put("bob", new User("Bob", null, roles));
          roles.add("admin");
        },
        "users at bob");
    assertFails(
        state -> state.users().getOrDefault("eve", new User("", new byte[1], null)).hash()[0]++,
        "users at eve");
    model.write(
        state -> {
          byte[] hash = state.users().get("ada").hash();
          hash[0] = 5;
          state.users().put("ada", new User("Ada", hash, List.of()));
        });
    assertThat(model.state().users().get("ada").hash()).containsExactly(5);
  }

  @Test
  void aLoopMayChangeItsMapAndAStringHasPrefixes() {
    model.write(state -> List.of("a", "ab", "b").forEach(key -> state.texts().put(key, key)));

    model.write(
        state ->
            state.texts().withPrefix("a").forEach((key, v) -> state.texts().put(key + "!", v)));

    assertThat(model.state().texts().keys()).containsExactly("a", "a!", "ab", "ab!", "b");
    assertThatThrownBy(() -> model.state().texts().withPrefix(1))
        .hasMessageContaining("no such prefix");
    assertThatThrownBy(() -> model.state().salted().withPrefix(1))
        .hasMessageContaining("password is a java.lang.Integer; expected a String");
  }

  record Notes(StateMap<Long, List<StringBuilder>> notes) {}

  @Test
  void aClassWithACodecIsStoredAndAnUnreadableRowStopsTheMember() {
    AtomicBoolean isBroken = new AtomicBoolean();
    Codec<StringBuilder> codec =
        Codec.of(
            text -> Buffer.buffer(text.toString()),
            bytes -> new StringBuilder(isBroken.get() ? null : bytes.toString()));
    Scripted<Notes> notes =
        new Scripted<>(RaftModel.managed(Notes.class).codec(StringBuilder.class, codec));
    notes.write(state -> state.notes().put(1L, List.of(new StringBuilder("a"))));
    assertThat(notes.test.restart().state().notes().get(1L)).hasToString("[a]");

    isBroken.set(true);

    assertThatThrownBy(
            () ->
                notes.write(
                    state ->
                        assertThatThrownBy(() -> state.notes().get(1L))
                            .isInstanceOf(IllegalStateException.class)))
        .hasMessageContainingAll("a member would stop", "a row of notes cannot be read");
  }

  record Plain(Map<String, Long> balances) {}

  record Concrete(StateValue<TreeSet<String>> names) {}

  record ListKey(StateMap<List<Long>, String> byPath) {}

  record Zoned(StateValue<ZonedDateTime> time) {}

  record Untyped(StateMap<String, Object> anything) {}

  @Test
  void aTypeThatCannotBeStoredFailsWhenTheModelIsBuilt() {
    Map.<Class<?>, String>of(
            Plain.class, "Plain.balances is a java.util.Map",
            Concrete.class, "declare it as a List, a Set, a Map or a Deque",
            ListKey.class, "byPath[key] is a java.util.List<java.lang.Long>, which cannot be a key",
            Zoned.class, "store an OffsetDateTime",
            Untyped.class, "declare the type of the value",
            Notes.class, "call codec(StringBuilder.class, codec)",
            Object.class, "is no record")
        .forEach(
            (type, words) ->
                assertThatThrownBy(() -> RaftModel.managed(type).event("ticked", Ticked.class))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining(words));
    assertThatThrownBy(() -> model.model.checksum(state -> 0))
        .hasMessageContaining("does not apply to a managed model");
  }

  sealed interface Result<T> {}

  record Success<T>(T value) implements Result<T> {}

  record Failure<T>(String reason) implements Result<T> {}

  record Results(StateValue<List<Result<Long>>> all) {}

  @Test
  void typeArgumentsReachTheComponentsOfSubtypes() {
    List<Result<Long>> all = List.of(new Success<>(1L), new Failure<>("no"));

    Scripted<Results> results = new Scripted<>(Results.class).write(state -> state.all().set(all));

    assertThat(results.test.restart().state().all().get()).isEqualTo(all);
  }
}
