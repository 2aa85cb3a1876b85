package io.vertxraft.app.scenarios.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.ObjectIdGenerators;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.testkit.TestModel;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A loaded state behaves like the saved one, or it is rejected with the property's name. */
@SuppressWarnings("deprecation") // the JSON state
class StateFidelityTest {
  record Job(int id, JsonObject payload) {}

  record Submit(Job job) implements Write<String> {}

  record Next() implements Query<Long> {}

  record Id(int id) {}

  static class Jobs {
    final JsonObject settings = new JsonObject();
    final Set<Job> running = new HashSet<>();
    final Map<String, Queue<Long>> byTopic = new TreeMap<>();
    final Queue<Long> urgent = new PriorityQueue<>();
    final Queue<Long> waiting = new ArrayDeque<>();
  }

  static class RecentlyUsed {
    final Map<String, Long> replies = new LinkedHashMap<>(16, 0.75f, true);
  }

  static class Bounded {
    @SuppressWarnings("serial")
    final Map<String, Long> replies =
        new LinkedHashMap<>() {
          @Override
          protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
            return size() > 100;
          }
        };
  }

  private static final RaftModel<Jobs> MODEL =
      RaftModel.json(Jobs.class, Jobs::new)
          .write("submit", Submit.class, (jobs, submit, ctx) -> submit.job().payload().encode())
          .query("next", Next.class, (jobs, next) -> jobs.waiting.poll());

  private final TestModel<Jobs> jobs = TestModel.of(MODEL);

  private static JsonObject unsorted() {
    JsonObject inner = new JsonObject().put("y", 1).put("b", 2.5);
    return new JsonObject().put("z", inner).put("a", new JsonArray().add(inner.copy()));
  }

  @Test
  void aJsonObjectKeepsTheOrderOfItsKeys() {
    String expected = unsorted().encode();
    jobs.state().settings.mergeIn(unsorted());

    assertThat(jobs.apply(new Submit(new Job(1, unsorted())))).isEqualTo(expected);
    assertThat(jobs.restart().state().settings.encode()).isEqualTo(expected);
    TestModel<Jobs> migrated = jobs.upgradeTo(MODEL.version(1).migrate((from, json) -> json));
    assertThat(migrated.state().settings.encode()).isEqualTo(expected);
  }

  @Test
  void aSetMayHoldJsonObjects() {
    Set<Job> running = Set.of(new Job(1, unsorted()), new Job(2, unsorted()));
    jobs.state().running.addAll(running);

    assertThat(jobs.restart().state().running).extracting(Job::id).containsOnly(1, 2);
  }

  @Test
  void aPriorityQueueIsLoadedAsOne() {
    jobs.state().urgent.addAll(List.of(5L, 7L));
    jobs.restart().state().urgent.add(1L);
    assertThat(jobs.state().urgent.peek()).isEqualTo(1);

    jobs.state().byTopic.put("mail", new PriorityQueue<>());
    jobs.restart().state().byTopic.get("mail").addAll(List.of(2L, 1L));
    assertThat(jobs.state().byTopic.get("mail").peek()).isEqualTo(1);
  }

  record Change() implements Write<Void> {}

  /** Returns a model after one write, which fails if the state can then no longer be saved. */
  private static <S> TestModel<S> after(Class<S> type, Supplier<S> initial, Consumer<S> change) {
    TestModel<S> model =
        TestModel.of(
            RaftModel.json(type, initial)
                .writeVoid("change", Change.class, (state, write, ctx) -> change.accept(state)));
    model.apply(new Change());
    return model;
  }

  static class Order {
    long open = 10;
  }

  static class Premium extends Order {}

  abstract static class Recent {
    Map<String, Long> recent = new LinkedHashMap<>();
  }

  static class Book extends Recent {
    final Map<BigDecimal, Long> bids = new TreeMap<>(Comparator.reverseOrder());
    final Map<Id, Order> byId = new HashMap<>();
    final Deque<Order> queue = new ArrayDeque<>();
    Set<String> names;
    BigDecimal balance;
  }

  static class Exchange {
    final Map<String, Book> books = new HashMap<>();

    Book book() {
      return books.computeIfAbsent("acme", symbol -> new Book());
    }
  }

  private static TestModel<Exchange> after(Consumer<Book> change) {
    return after(Exchange.class, Exchange::new, exchange -> change.accept(exchange.book()));
  }

  @Test
  void initializersSupplyTheClassesAndComparatorsOfContainers() {
    Book book =
        after(
                first -> {
                  first.bids.put(BigDecimal.ONE, 1L);
                  first.recent.put("z", 1L);
                })
            .restart()
            .state()
            .book();

    book.bids.put(BigDecimal.TEN, 1L);
    book.recent.put("a", 1L);

    assertThat(book.bids.keySet()).containsExactly(BigDecimal.TEN, BigDecimal.ONE);
    assertThat(book.recent.keySet()).containsExactly("z", "a");
  }

  @Test
  void aWriteAfterWhichTheStateWouldLoadAsAnotherFailsItsTestWithThePath() {
    assertThatThrownBy(() -> after(book -> book.queue.add(new Premium())))
        .hasMessageContainingAll("Exchange.books[*].queue[*]", "Premium", "sealed");
    assertThatThrownBy(
            () -> after(book -> book.names = new TreeSet<>(Comparator.comparing(String::length))))
        .hasMessageContaining("Exchange.books[*].names has a comparator");
  }

  @Test
  void aLargeStateIsComparedToItsLastElement() {
    TestModel<Exchange> model = after(book -> {});
    for (int i = 0; i < 20_000; i++) {
      model.state().book().byId.put(new Id(i), new Order());
      model.state().book().queue.add(new Order());
    }
    assertThat(model.restart().state().book().byId).containsKey(new Id(19_999));

    model.state().book().queue.add(new Premium());

    assertThatThrownBy(model::restart).hasMessageContainingAll("queue[*]", "Premium");
  }

  @Test
  void aConstructorThatCopiesALargeContainerGetsAllOfIt() {
    record Copying(List<Integer> values) {
      Copying {
        values = new ArrayList<>(values);
      }
    }

    TestModel<Copying> model =
        after(
            Copying.class,
            () -> new Copying(List.of()),
            state -> IntStream.range(0, 30_000).forEach(state.values()::add));

    assertThat(model.restart().state().values()).hasSize(30_000);
  }

  @Test
  void aKeyMayHoldAnyText() {
    List<String> keys =
        IntStream.range(0, 3_000).mapToObj(i -> i + "\\ud83d\\\ud83d\u0001").toList();

    Book book =
        after(first -> keys.forEach(key -> first.recent.put(key, 1L))).restart().state().book();

    assertThat(List.copyOf(book.recent.keySet())).isEqualTo(keys);
  }

  @Test
  void aLongNumberIsLoaded() {
    BigDecimal balance = new BigDecimal("1.0001").pow(1_000);

    assertThat(after(book -> book.balance = balance).restart().state().book().balance)
        .isEqualTo(balance);
  }

  static class Chain {
    Chain next;

    void grow(int links) {
      Chain last = this;
      for (int i = 0; i < links; i++) {
        last.next = new Chain();
        last = last.next;
      }
    }
  }

  @Test
  void deepNestingIsLoadedUpToItsLimit() {
    int links = 0;
    for (Chain at = after(Chain.class, Chain::new, chain -> chain.grow(9_999)).restart().state();
        at.next != null;
        at = at.next) {
      links++;
    }

    assertThat(links).isEqualTo(9_999);
    assertThatThrownBy(() -> after(Chain.class, Chain::new, chain -> chain.grow(10_000)))
        .hasMessageContainingAll("Chain.next.next", "more than 10000 levels");
  }

  @JsonIdentityInfo(generator = ObjectIdGenerators.IntSequenceGenerator.class)
  static class Peer {
    Peer other;
  }

  @Test
  void referencesThatJacksonRestoresMayBeShared() {
    Peer loaded = after(Peer.class, Peer::new, peer -> peer.other = peer).restart().state();

    assertThat(loaded.other).isSameAs(loaded);
  }

  @Test
  void aCacheWhosePolicyWouldBeLostIsRejectedWhenTheModelIsBuilt() {
    assertThatThrownBy(() -> RaftModel.json(RecentlyUsed.class, RecentlyUsed::new))
        .hasMessageContainingAll("RecentlyUsed.replies", "access order");
    assertThatThrownBy(() -> RaftModel.json(Bounded.class, Bounded::new))
        .hasMessageContainingAll("Bounded.replies", "subclass of LinkedHashMap");
    record Caches(Map<String, RecentlyUsed> byUser) {}
    assertThatThrownBy(() -> RaftModel.json(Caches.class, () -> new Caches(Map.of())))
        .hasMessageContainingAll("Caches.byUser[*].replies", "access order");
  }

  @Test
  void anOlderReaderIgnoresTheFieldsThatAnEventHasGained() {
    Buffer newer =
        Model.of(MODEL.event("job", Job.class))
            .tagged(Kind.EVENT, "job")
            .encode(new Job(7, unsorted()));

    assertThat(Model.of(MODEL.event("job", Id.class)).tagged(Kind.EVENT, "job").decode(newer))
        .isEqualTo(new Id(7));
  }

  @Test
  void aQueryThatChangesTheStateFailsItsTest() {
    assertThat(jobs.read(new Next())).isNull();
    jobs.state().waiting.add(1L);

    assertThatThrownBy(() -> jobs.read(new Next()))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("query 'next'", "changed the state");
  }
}
