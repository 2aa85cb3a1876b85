package io.vertxraft.app.scenarios.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Command;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.app.testkit.TestModel;
import io.vertxraft.app.testkit.impl.MemorySnapshot;
import java.math.BigDecimal;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A snapshot keeps the identities and classes that JSON alone would lose. */
@SuppressWarnings("deprecation") // the JSON state
class ObjectGraphTest {
  enum Flag {
    GIFT
  }

  record Order(String status, List<String> items, EnumSet<Flag> flags, byte[] label) {
    static final Comparator<Order> BY_STATUS = Comparator.comparing(Order::status);

    Order(String status, List<String> items) {
      this(status, items, null, null);
    }
  }

  static class Account {
    long balance;
  }

  /** Jackson buffers the properties that precede the type's name. */
  @JsonTypeInfo(
      use = JsonTypeInfo.Id.NAME,
      include = JsonTypeInfo.As.EXISTING_PROPERTY,
      property = "kind",
      visible = true)
  @JsonSubTypes(@JsonSubTypes.Type(value = Hook.class, name = "hook"))
  interface Channel {}

  static class Hook implements Channel {
    List<String> topics;
    Map<String, Object> settings = new TreeMap<>();
    String kind = "hook";
  }

  record Copying(List<String> items) {
    Copying {
      items = items == null ? null : new ArrayList<>(items);
    }
  }

  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  record Note(String text) {}

  static class State {
    final List<Order> orders = new ArrayList<>();
    final Map<String, Account> accounts = new TreeMap<>();
    final List<Account> watched = new ArrayList<>();
    final List<Channel> channels = new ArrayList<>();
    final List<Queue<Order>> queues = new ArrayList<>();
    final List<List<String>> lists = new ArrayList<>();
    final List<Set<String>> sets = new ArrayList<>();
    final List<Queue<String>> waiting = new ArrayList<>();
    final List<Map<String, Long>> maps = new ArrayList<>();
    final Map<String, Long> load = new HashMap<>();
    JsonObject settings = new JsonObject();
    JsonObject defaults = new JsonObject();
    Copying copying;
    Timestamp at;
    Calendar opens;
    Pattern filter;
    Pattern renamed;
    Note note;
  }

  private static final RaftModel<State> MODEL = RaftModel.json(State.class, State::new);

  private static TestModel<State> with(Consumer<State> change) {
    TestModel<State> model = TestModel.of(MODEL);
    change.accept(model.state());
    return model;
  }

  /** Loads twice, because a loaded state must be saved as well as the original. */
  private static State loaded(Consumer<State> change) {
    return with(change).restart().restart().state();
  }

  private static void share(State state) {
    Account account = new Account();
    state.accounts.put("a", account);
    state.accounts.put("b", new Account());
    state.watched.add(account);
  }

  @Test
  void sharedObjectsLoadAsSharedAndEqualOnesApart() {
    List<String> items = new ArrayList<>(List.of("pear"));
    Order first = new Order("placed", items, EnumSet.of(Flag.GIFT), new byte[] {1});
    Order second = new Order("paid", items, first.flags(), first.label());

    State state =
        loaded(
            saved -> {
              share(saved);
              saved.orders.addAll(List.of(first, second, first));
            });

    assertThat(state.watched.get(0))
        .isSameAs(state.accounts.get("a"))
        .isNotSameAs(state.accounts.get("b"));
    assertThat(state.orders.get(2)).isSameAs(state.orders.get(0));
    assertThat(state.orders.get(1).items()).isSameAs(state.orders.get(0).items());
    assertThat(state.orders.get(1).flags()).isSameAs(state.orders.get(0).flags());
    assertThat(state.orders.get(1).label()).isSameAs(state.orders.get(0).label());
  }

  @Test
  void sharingIsKeptInALargeState() {
    State state =
        loaded(
            saved -> {
              for (int i = 0; i < 20_000; i++) {
                saved.watched.add(saved.accounts.computeIfAbsent("a" + i, id -> new Account()));
              }
            });

    assertThat(state.watched.get(19_999)).isSameAs(state.accounts.get("a19999"));
  }

  @Test
  void sharingIsKeptWithinASubtypeThatJacksonBuffers() {
    Hook hook = new Hook();
    hook.topics = new ArrayList<>(List.of("a"));
    hook.settings.put("retries", 3L);

    State state =
        loaded(
            saved -> {
              saved.channels.addAll(List.of(hook, hook));
              saved.lists.add(hook.topics);
            });

    assertThat(state.channels.get(1)).isSameAs(state.channels.get(0));
    assertThat(state.lists.get(0)).isSameAs(((Hook) state.channels.get(0)).topics);
    assertThat(((Hook) state.channels.get(0)).settings).containsEntry("retries", 3L);
  }

  @Test
  void sharingThatALoadWouldLoseIsRefused() {
    assertThatThrownBy(
            () ->
                loaded(
                    saved -> {
                      saved.copying = new Copying(List.of("a"));
                      saved.lists.add(saved.copying.items());
                    }))
        .hasMessageContainingAll("State.copying.items", "lists", "copy it");
  }

  @Test
  void aMigrationMayMoveASharedValueOrChangeOneCopy() {
    RaftModel<State> next = MODEL.version(1);

    State moved =
        with(ObjectGraphTest::share)
            .upgradeTo(
                next.migrate(
                    (from, json) -> {
                      JsonObject accounts = json.getJsonObject("accounts");
                      accounts.put("z", accounts.remove("a"));
                      return json;
                    }))
            .state();
    State changed =
        with(ObjectGraphTest::share)
            .upgradeTo(
                next.migrate(
                    (from, json) -> {
                      json.getJsonArray("watched").getJsonObject(0).put("balance", 7);
                      return json;
                    }))
            .state();

    assertThat(moved.accounts.get("z")).isSameAs(moved.watched.get(0));
    assertThat(changed.watched.get(0).balance).isEqualTo(7);
    assertThat(changed.accounts.get("a").balance).isZero();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void marksFollowTheValuesThatAMigrationShiftsOrRenames(boolean copies) {
    TestModel<State> model =
        with(
            saved -> {
              share(saved);
              saved.watched.add(new Account());
              saved.lists.addAll(List.of(List.of(), new ArrayList<>()));
              saved.settings.put("ids", JsonArray.of(1L, 1, 42L));
              saved.filter = Pattern.compile("a", Pattern.CASE_INSENSITIVE);
            });
    RaftModel<State> next =
        MODEL
            .version(1)
            .migrate(
                (from, saved) -> {
                  JsonObject json = copies ? saved.copy() : saved;
                  json.getJsonArray("watched").add(0, new JsonObject().put("balance", 0));
                  json.getJsonArray("lists").remove(0);
                  json.getJsonObject("settings").getJsonArray("ids").remove(0);
                  return json.put("renamed", json.remove("filter"));
                });

    State state = model.upgradeTo(next).state();

    assertThat(state.watched.stream().map(state.accounts.get("a")::equals))
        .containsExactly(false, true, false);
    assertThat(state.lists.get(0)).isInstanceOf(ArrayList.class);
    assertThat(state.settings.getJsonArray("ids").stream()).containsExactly(1, 42L);
    assertThat("A").matches(state.renamed);
  }

  private static void assertSameClasses(List<?> loaded, List<?> saved) {
    for (int i = 0; i < saved.size(); i++) {
      assertThat(loaded.get(i)).hasSameClassAs(saved.get(i));
      if (saved.get(i) instanceof Collection<?> elements) {
        assertThat(((Collection<?>) loaded.get(i)).toArray())
            .containsExactlyInAnyOrder(elements.toArray());
      } else {
        assertThat(loaded.get(i)).isEqualTo(saved.get(i));
      }
    }
  }

  @Test
  void containersLoadAsTheirOwnClass() {
    List<String> two = List.of("b", "a");
    Map<String, Long> one = Map.of("a", 1L);
    Map<String, Long> descending = new TreeMap<>(Comparator.reverseOrder());
    descending.putAll(Map.of("a", 1L, "b", 2L));
    List<List<String>> lists =
        List.of(
            two,
            List.of(),
            Stream.of("a", null).toList(),
            Arrays.asList("a"),
            Collections.emptyList(),
            Collections.unmodifiableList(new ArrayList<>(two)),
            new CopyOnWriteArrayList<>(two));
    List<Set<String>> sets =
        List.of(Set.copyOf(two), new HashSet<>(two), new TreeSet<>(String.CASE_INSENSITIVE_ORDER));
    List<Queue<String>> queues =
        List.of(
            new ArrayDeque<>(two), new ConcurrentLinkedQueue<>(two), new LinkedBlockingQueue<>(1));
    List<Map<String, Long>> maps =
        List.of(
            Collections.synchronizedMap(descending),
            one,
            new HashMap<>(one),
            new LinkedHashMap<>(one),
            new ConcurrentHashMap<>(one),
            new ConcurrentSkipListMap<>(one));

    State state =
        loaded(
            saved -> {
              saved.lists.addAll(lists);
              saved.sets.addAll(sets);
              saved.waiting.addAll(queues);
              saved.maps.addAll(maps);
            });

    assertSameClasses(state.lists, lists);
    assertSameClasses(state.sets, sets);
    assertSameClasses(state.waiting, queues);
    assertSameClasses(state.maps, maps);
    state.maps.get(0).put("c", 3L);
    assertThat(state.maps.get(0).keySet()).containsExactly("c", "b", "a");
    assertThat(Stream.of("a", "A").map(state.sets.get(2)::add)).containsExactly(true, false);
    assertThat(Stream.of("a", "b").map(state.waiting.get(2)::offer)).containsExactly(true, false);
  }

  @Test
  void manyWrappersShowTheirOwnLists() {
    TestModel<State> model = TestModel.of(MODEL);
    for (int i = 0; i < 300; i++) {
      List<String> list = new ArrayList<>();
      Collections.addAll(
          model.state().lists,
          Collections.unmodifiableList(list),
          Collections.unmodifiableList(list),
          Collections.synchronizedList(list));
    }
    List<List<String>> lists = model.restart().state().lists;
    for (int i = 2; i < lists.size(); i += 3) {
      lists.get(i).add("a");
    }

    assertThat(lists).containsOnly(List.of("a"));
  }

  @Test
  void aComparatorMayBeAConstantOfTheElements() {
    Queue<Order> queue =
        loaded(saved -> saved.queues.add(new PriorityQueue<>(Order.BY_STATUS))).queues.get(0);

    queue.addAll(List.of(new Order("b", List.of()), new Order("a", List.of())));

    assertThat(queue.element().status()).isEqualTo("a");
  }

  @Test
  void aHashTableIteratesAsBefore() {
    for (int size : new int[] {0, 3, 12, 13, 40, 500}) {
      TestModel<State> model =
          with(saved -> saved.maps.addAll(List.of(new HashMap<>(2), new ConcurrentHashMap<>())));
      List<Map<String, Long>> live = new ArrayList<>(model.state().maps);
      live.add(model.state().load);
      for (Map<String, Long> map : live) {
        Stream.iterate(0, i -> i + 1).limit(size).forEach(i -> map.put("worker-" + i, (long) i));
        map.values().removeIf(value -> value % 8 != 0);
      }

      List<Map<String, Long>> loaded = new ArrayList<>(model.restart().state().maps);
      loaded.add(model.state().load);

      for (int i = 0; i < live.size(); i++) {
        live.get(i).put("new", 0L);
        loaded.get(i).put("new", 0L);
        assertThat(loaded.get(i).keySet())
            .as("table %d of %d entries", i, size)
            .containsExactlyElementsOf(live.get(i).keySet());
      }
    }
  }

  @Test
  void theValuesOfATreeKeepTheirClasses() {
    List<Object> values =
        List.of(42L, 42, (short) 1, 1.1f, Double.NaN, new BigDecimal("19.90"), new UUID(1, 2));
    TestModel<State> model =
        with(
            saved -> {
              saved.defaults.put("all", new JsonArray(new ArrayList<>(values)));
              saved.settings.mergeIn(saved.defaults);
            });

    State state = model.restart().upgradeTo(MODEL.version(1).migrate((from, json) -> json)).state();

    List<?> loaded = state.settings.getJsonArray("all").getList();
    assertThat(loaded).isEqualTo(values).isSameAs(state.defaults.getJsonArray("all").getList());
  }

  @Test
  void timesKeepTheirPrecisionAndZone() {
    Timestamp at = Timestamp.from(Instant.parse("2020-01-02T03:04:05.123456Z"));
    Calendar opens = Calendar.getInstance(TimeZone.getTimeZone("Asia/Tokyo"));

    State state =
        loaded(
            saved -> {
              saved.at = at;
              saved.opens = opens;
            });

    assertThat(state.at.toInstant()).isEqualTo(at.toInstant());
    assertThat(state.opens.getTimeZone().getID()).isEqualTo("Asia/Tokyo");
  }

  @Test
  void aLoadFunctionSeesOnlyItsFilesAndTheHead() {
    RaftModel<List<String>> model =
        RaftModel.<List<String>>of(List::of)
            .snapshots(
                (state, writer) -> writer.write("tenant", Buffer.buffer("1")),
                reader -> Future.succeededFuture(reader.files()));

    assertThat(TestModel.of(model).advance(Duration.ZERO).restart().state())
        .containsExactlyInAnyOrder("tenant", "raft-app.json");
  }

  @Test
  void flagsAndEmptyValuesAreKept() {
    State state =
        loaded(
            saved -> {
              saved.filter = Pattern.compile("a", Pattern.CASE_INSENSITIVE);
              saved.note = new Note("");
            });

    assertThat("A").matches(state.filter);
    assertThat(state.note.text()).isEmpty();
  }

  record Names(NavigableSet<String> names, SortedMap<Long, Long> bids) {}

  record Sorted(boolean isByLength) implements Query<Names> {}

  @Test
  void aSortedReplyKeepsItsOrder() {
    TestModel<State> model =
        TestModel.of(
            MODEL.query(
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
            TestModel.of(MODEL.query("book", Book.class, (state, query) -> sent)).read(new Book()))
        .hasToString(sent.toString());
  }

  private static int formatOfHead(int formatVersion, Consumer<State> change) {
    ModelStateMachine<State> machine = new ModelStateMachine<>(Model.of(MODEL), Worker.INLINE);
    machine.apply(List.of(Command.wakeUp(1, 0).withFormatVersion(formatVersion)));
    change.accept(machine.state());
    MemorySnapshot snapshot = new MemorySnapshot(1, 0);
    machine.saveSnapshot(snapshot.writer()).await();
    machine.loadSnapshot(snapshot.reader()).await();
    return snapshot.reader().read("raft-app.json").await().toJsonObject().getInteger("format");
  }

  @Test
  void thePreviousReleaseLoadsOnlyWhatItWouldSave() {
    List<String> readOnly = Collections.unmodifiableList(new ArrayList<>());

    assertThat(formatOfHead(1, ObjectGraphTest::share)).isEqualTo(2);
    assertThat(formatOfHead(1, state -> state.settings.put("id", new UUID(1, 2)))).isEqualTo(2);
    assertThat(formatOfHead(1, state -> state.waiting.add(new LinkedBlockingQueue<>(1))))
        .isEqualTo(2);
    assertThat(formatOfHead(1, state -> state.settings.put("id", 1L).put("flag", Flag.GIFT)))
        .isOne();
    assertThat(formatOfHead(1, state -> state.lists.addAll(List.of(readOnly, readOnly)))).isOne();
    assertThat(formatOfHead(0, ObjectGraphTest::share)).isOne();
  }

  record Open() implements Write<Void> {}

  @Test
  void theReleaseCheckFindsAnObjectThatIsNoLongerShared() {
    RaftModel<State> sharing =
        MODEL.writeVoid("open", Open.class, (state, open, ctx) -> share(state));
    RaftModel<State> copying =
        MODEL.writeVoid(
            "open",
            Open.class,
            (state, open, ctx) -> {
              share(state);
              state.watched.set(0, new Account());
            });
    TestModel<State> model = TestModel.of(sharing);
    model.apply(new Open());

    model.release().check(sharing).assertSafe();
    assertThatThrownBy(model.release().check(copying)::assertSafe)
        .hasMessageContaining("the shared objects");
  }

  @Test
  void aRecordInATreeKeepsItsClass() {
    assertThat(loaded(state -> state.settings.put("note", new Note("a"))).settings.getMap())
        .containsEntry("note", new Note("a"));
  }
}
