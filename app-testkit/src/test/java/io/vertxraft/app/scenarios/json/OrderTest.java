package io.vertxraft.app.scenarios.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Registered;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.app.testkit.TestModel;
import io.vertxraft.app.testkit.impl.RecordedCall;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Writes keep their order, and a handler must not depend on that of a hash table. */
@SuppressWarnings("deprecation") // the JSON state
class OrderTest {
  static class Pool {
    final HashMap<Integer, Long> load = new HashMap<>(Map.of(1, 0L, 2, 0L, 3, 0L));
    final Set<String> zones = Set.of("a", "b");
    final Map<String, Long> expiring = new ConcurrentHashMap<>(Map.of("a", 1L, "b", 2L));
    final List<String> history = new ArrayList<>();
    transient int calls;
  }

  record Run() implements Write<Map<Integer, Long>> {}

  private static Map<Integer, Long> twice(Consumer<Pool> handler) {
    TestModel<Pool> model =
        TestModel.of(
            RaftModel.json(Pool.class, Pool::new)
                .write(
                    "run",
                    Run.class,
                    (pool, run, ctx) -> {
                      handler.accept(pool);
                      return pool.load;
                    }));
    model.apply(new Run());
    return model.apply(new Run());
  }

  @Test
  void aTieThatAHashTableDecidesFailsWithItsProperty() {
    assertThatThrownBy(
            () ->
                twice(
                    pool ->
                        Collections.min(pool.load.entrySet(), Map.Entry.comparingByValue())
                            .setValue(9L)))
        .hasMessageContainingAll("write 'run'", "in Pool.load,", "its reply");
    assertThatThrownBy(() -> twice(pool -> pool.history.addAll(pool.zones)))
        .hasMessageContainingAll("in Pool.zones,", "Pool.history");
  }

  @Test
  void iterationWhoseOrderDoesNotMatterPasses() {
    assertThat(twice(pool -> pool.load.replaceAll((worker, load) -> load + 1)))
        .containsEntry(1, 2L);
    assertThat(twice(pool -> pool.expiring.keySet().forEach(pool.expiring::remove))).hasSize(3);
  }

  @Test
  void aResultThatARestartWouldChangeFails() {
    assertThatThrownBy(() -> twice(pool -> pool.history.add("call " + pool.calls++)))
        .hasMessageContainingAll("log index 2", "Pool.history", "loaded copy");
  }

  static class Seats {
    final Map<Integer, Long> taken = new TreeMap<>();
    Set<Integer> numbers;
  }

  @Test
  void aStoredViewFailsOnceItsMapChanges() {
    TestModel<Seats> model =
        TestModel.of(
            RaftModel.json(Seats.class, Seats::new)
                .write(
                    "run",
                    Run.class,
                    (seats, run, ctx) -> {
                      seats.taken.put(1, 1L);
                      return seats.taken;
                    }));
    model.state().numbers = model.state().taken.keySet();

    assertThatThrownBy(() -> model.apply(new Run()))
        .hasMessageContainingAll("Seats.numbers", "no view");
  }

  record Send(String text, List<Map<Long, Long>> maps, Set<Long> set, Queue<Long> queue)
      implements Write<String> {}

  @ParameterizedTest
  @CsvSource({"1, 5 5 5 5", "2, 5 1 1 1"})
  void aSortedContainerArrivesSortedFromFormatVersionTwo(int formatVersion, String firstKeys) {
    Model<Pool> model =
        Model.of(
            RaftModel.json(Pool.class, Pool::new)
                .write(
                    "send",
                    Send.class,
                    (pool, send, ctx) -> {
                      send.maps().forEach(map -> map.put(1L, 1L));
                      send.set().add(1L);
                      send.queue().add(1L);
                      return Stream.of(
                              send.maps().get(0).keySet(),
                              send.maps().get(1).keySet(),
                              send.set(),
                              send.queue())
                          .map(keys -> keys.iterator().next().toString())
                          .collect(Collectors.joining(" "));
                    }));
    Map<Long, Long> five = Map.of(5L, 5L);
    Send send =
        new Send(
            "\"{\t[\\",
            List.of(new LinkedHashMap<>(five), new TreeMap<>(five)),
            new TreeSet<>(five.keySet()),
            new PriorityQueue<>(five.keySet()));
    Frame frame = Frame.of(model.registered(Registered.Kind.WRITE, send), send);

    RecordedCall call =
        new RecordedCall(1, 0, 1, 0, formatVersion, frame, null, List.of())
            .applyTo(model, new ModelStateMachine<>(model, Worker.INLINE));

    assertThat(call.reply().toString()).contains(firstKeys);
  }
}
