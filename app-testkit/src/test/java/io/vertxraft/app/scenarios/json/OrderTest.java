package io.vertxraft.app.scenarios.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.vertxraft.app.Query;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Registered;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.app.scenarios.OwnState;
import io.vertxraft.app.testkit.TestModel;
import io.vertxraft.app.testkit.impl.RecordedCall;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The maps and sets of calls arrive in the order in which they were sent. */
class OrderTest {
  record Send(String text, List<Map<Long, Long>> maps, Set<Long> set, Queue<Long> queue)
      implements Write<String> {}

  @ParameterizedTest
  @CsvSource({"1, 5 5 5 5", "2, 5 1 1 1"})
  void aSortedContainerArrivesSortedFromFormatVersionTwo(int formatVersion, String firstKeys) {
    Model<String> model =
        Model.of(
            OwnState.none()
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
        new RecordedCall(1, 0, 0, 1, 0, formatVersion, frame, null, List.of())
            .applyTo(model, new ModelStateMachine<>(model, Worker.INLINE));

    assertThat(call.reply().toString()).contains(firstKeys);
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.DEDUCTION)
  @JsonSubTypes({@JsonSubTypes.Type(Sets.class), @JsonSubTypes.Type(Named.class)})
  interface Buffered {}

  record Sets(Set<Long> linked, Set<Long> sorted, int size) implements Buffered {}

  /** Only the last property tells it from {@link Sets}. */
  record Named(Set<Long> linked, Set<Long> sorted, String name) implements Buffered {}

  @Test
  void aSortedContainerArrivesSortedWithinASubtypeThatJacksonBuffers() {
    record Wrap(Buffered content) implements Write<String> {}
    TestModel<String> model =
        TestModel.of(
            OwnState.none()
                .write(
                    "wrap",
                    Wrap.class,
                    (none, wrap, ctx) -> {
                      Sets sets = (Sets) wrap.content();
                      sets.linked().add(1L);
                      sets.sorted().add(1L);
                      return sets.toString();
                    }));

    assertThat(
            model.apply(
                new Wrap(new Sets(new LinkedHashSet<>(Set.of(5L)), new TreeSet<>(Set.of(5L)), 1))))
        .isEqualTo("Sets[linked=[5, 1], sorted=[1, 5], size=1]");
  }

  record Names(NavigableSet<String> names, SortedMap<Long, Long> bids) {}

  record Sorted(boolean isByLength) implements Query<Names> {}

  @Test
  void aSortedReplyKeepsItsOrder() {
    TestModel<String> model =
        TestModel.of(
            OwnState.none()
                .query(
                    "sorted",
                    Sorted.class,
                    (state, query) -> {
                      Names reply =
                          new Names(
                              new TreeSet<>(
                                  query.isByLength() ? Comparator.comparing(String::length) : null),
                              new TreeMap<>(Comparator.reverseOrder()));
                      reply.names().addAll(List.of("b", "aa", "ccc"));
                      reply.bids().putAll(Map.of(99L, 1L, 101L, 1L));
                      return reply;
                    }));

    assertThat(model.read(new Sorted(false)).names()).containsExactly("aa", "b", "ccc");
    assertThat(model.read(new Sorted(false)).bids().keySet()).containsExactly(101L, 99L);
    assertThat(model.read(new Sorted(true)).names()).containsExactly("b", "aa", "ccc");
  }

  record Bids(
      ConcurrentNavigableMap<Long, Long> sorted,
      ConcurrentSkipListSet<Long> prices,
      HashMap<Long, Long> linked) {}

  record Book() implements Query<Bids> {}

  @Test
  void aReplyOfAnotherDeclaredClassKeepsItsOrder() {
    NavigableMap<Long, Long> bids = new TreeMap<>(Map.of(1L, 1L, 2L, 1L)).descendingMap();
    Bids sent =
        new Bids(
            new ConcurrentSkipListMap<>(bids),
            new ConcurrentSkipListSet<>(bids.navigableKeySet()),
            new LinkedHashMap<>(bids));

    assertThat(
            TestModel.of(OwnState.none().query("book", Book.class, (state, query) -> sent))
                .read(new Book()))
        .hasToString(sent.toString());
  }
}
