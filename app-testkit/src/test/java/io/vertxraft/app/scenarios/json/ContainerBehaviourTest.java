package io.vertxraft.app.scenarios.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.testkit.TestModel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** A loaded container treats further elements as the saved one would, or the save is refused. */
@SuppressWarnings("deprecation") // the JSON state
class ContainerBehaviourTest {
  record Job(long priority, long sequence) {}

  @JsonIgnoreProperties(ignoreUnknown = true)
  record Line(long price, long count) {
    @JsonProperty
    long total() {
      return price * count;
    }
  }

  /** Its getter fails on the instance that a load begins with. */
  static class Cart {
    List<Line> lines;
    JsonNode note;

    @JsonProperty
    int size() {
      return lines.size();
    }
  }

  static class State {
    final Map<String, Long> scores = new HashMap<>();
    final Set<String> ranking =
        new TreeSet<>(Comparator.<String, Long>comparing(scores::get).thenComparing(id -> id));
    final Map<String, Long> wrapped = Collections.synchronizedMap(new TreeMap<>());
    final Set<String> listeners = new CopyOnWriteArraySet<>();
    final Map<String, Set<String>> rooms = new HashMap<>();
    final Map<String, Map<Long, Long>> caches = new HashMap<>();
    final List<Cart> carts = new ArrayList<>();
    final List<JsonNode> documents = new ArrayList<>();
    final JsonObject settings = new JsonObject();
    Queue<String> bounded = new LinkedBlockingQueue<>(2);
    Queue<Job> jobs = new PriorityQueue<>(Comparator.comparingLong(Job::priority));
  }

  private static final RaftModel<State> MODEL = RaftModel.json(State.class, State::new);

  private static TestModel<State> with(Consumer<State> change) {
    TestModel<State> model = TestModel.of(MODEL);
    change.accept(model.state());
    return model;
  }

  private static State loaded(Consumer<State> change) {
    return with(change).restart().state();
  }

  private static void assertRefused(Consumer<State> change, String... words) {
    assertThatThrownBy(() -> loaded(change)).hasMessageContainingAll(words);
  }

  @Test
  void theContainerOfAnInitializerKeepsItsCapacityItsOrderAndWhatItWraps() {
    State state =
        loaded(
            saved -> {
              saved.bounded.addAll(List.of("a", "b"));
              saved.wrapped.put("b", 1L);
              saved.listeners.addAll(List.of("b", "a"));
            });
    state.wrapped.put("a", 1L);

    assertThat(state.bounded.offer("c")).isFalse();
    assertThat(state.wrapped.keySet()).containsExactly("a", "b");
    assertThat(state.listeners).containsExactly("b", "a");
  }

  @Test
  void aComparatorMayReadAnotherFieldOfAnySize() {
    State state =
        loaded(
            saved -> {
              for (long i = 0; i < 12_000; i++) {
                saved.scores.put("p" + i, i);
                saved.ranking.add("p" + i);
              }
            });
    state.scores.put("new", -1L);
    state.ranking.add("new");

    assertThat(state.ranking).hasSize(12_001).first().isEqualTo("new");
  }

  @Test
  void aNestedConcurrentSetMayStillChangeWhileItIsIterated() {
    Set<String> members = ConcurrentHashMap.newKeySet();
    members.addAll(List.of("a", "b", "c"));
    Set<String> room = loaded(saved -> saved.rooms.put("lobby", members)).rooms.get("lobby");

    room.iterator().forEachRemaining(room::remove);

    assertThat(room).isEmpty();
  }

  @Test
  void aReplacementThatALoadCannotRecreateIsRefused() {
    assertRefused(
        state -> state.jobs = new PriorityQueue<>(Comparator.comparingLong(Job::sequence)),
        "State.jobs",
        "comparator");
    assertRefused(state -> state.caches.put("a", new WeakHashMap<>()), "use a plain container");
  }

  @Test
  void accessOrderIsRefusedAtAnySize() {
    Map<Long, Long> cache = new LinkedHashMap<>(16, 0.75f, true);
    for (long i = 0; i < 12_000; i++) {
      cache.put(i, i);
    }

    assertRefused(state -> state.caches.put("a", cache), "access order");
  }

  @Test
  void computedPropertiesAreIgnoredAndANullTreeStaysNull() {
    Cart cart = new Cart();
    cart.lines = List.of(new Line(2, 3));

    Cart loaded = loaded(state -> state.carts.add(cart)).carts.get(0);

    assertThat(loaded.lines).containsExactly(new Line(2, 3));
    assertThat(loaded.note).isNull();
  }

  @Test
  void aMigrationThatCopiesItsInputKeepsTheOrders() {
    TestModel<State> model =
        with(state -> state.rooms.put("queue", new LinkedHashSet<>(List.of("zoe", "ada"))));

    State migrated = model.upgradeTo(MODEL.version(1).migrate((from, json) -> json.copy())).state();

    assertThat(migrated.rooms.get("queue")).containsExactly("zoe", "ada");
  }

  static class Tree {
    final Set<Tree> children = new HashSet<>();
  }

  @Test
  void nestedSetsAreWrittenOnce() {
    TestModel<Tree> model = TestModel.of(RaftModel.json(Tree.class, Tree::new));
    Tree deepest = model.state();
    for (int level = 0; level < 100; level++) {
      Tree child = new Tree();
      deepest.children.addAll(List.of(child, new Tree()));
      deepest = child;
    }

    assertThat(model.restart().state().children).hasSize(2);
  }
}
