package io.vertxraft.app.scenarios.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import io.vertxraft.app.testkit.TestModel;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * A program that restarts after each step replies as in plain Java, or is refused with a remedy.
 */
@SuppressWarnings("deprecation") // the JSON state
class ProgramsTest {
  interface Program {
    Object step(int i);
  }

  record Step(int i) implements Write<String> {}

  /** Closes a cycle with a plain field. */
  static class Line<T> {
    T owner;

    static <T> Line<T> of(T owner) {
      Line<T> line = new Line<>();
      line.owner = owner;
      return line;
    }
  }

  static <P extends Program> void run(Class<P> type) {
    P plain = ReflectionSupport.newInstance(type);
    RaftModel<P> model =
        RaftModel.json(type, () -> ReflectionSupport.newInstance(type))
            .write(
                "step", Step.class, (program, step, ctx) -> String.valueOf(program.step(step.i())));
    TestModel<P> test = TestModel.of(model);
    for (int i = 0; i < 4; i++) {
      assertThat(test.apply(new Step(i))).isEqualTo(String.valueOf(plain.step(i)));
      test =
          i == 2
              ? test.upgradeTo(model.version(1).migrate((from, json) -> json.copy()))
              : test.restart();
    }
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        SmallTable.class,
        Sentinel.class,
        ViewsOfArrays.class,
        UntypedRecords.class,
        ImmutableConstants.class,
        SwappedLists.class,
        Draft.class,
        EarlierAlias.class,
        Enums.class,
        Nodes.class,
        UntypedNumbers.class,
        References.class,
        Optionals.class,
        OptionalParents.class,
        OptionalRing.class,
        OwnList.class,
        Lock.class,
        SharedKey.class,
        DerivedFromParent.class,
        DerivedFromElements.class,
        DerivedBySetter.class,
        ValidatedAndCopied.class,
        RankedCycle.class,
        WrappedCycle.class
      })
  void restartsChangeNoReply(Class<? extends Program> type) {
    run(type);
  }

  static Stream<Arguments> refusals() {
    return Stream.of(
        Arguments.of(UntypedKey.class, "declare its exact type"),
        Arguments.of(DerivedBothWays.class, "Node.count is computed"),
        Arguments.of(DetachedView.class, "a transient view"),
        Arguments.of(ConcurrentTie.class, "ConcurrentTie.map"),
        Arguments.of(ConcreteTie.class, "ConcreteTie.map"),
        Arguments.of(Adder.class, "use a long"));
  }

  @ParameterizedTest
  @MethodSource("refusals")
  void aChangeIsRefused(Class<? extends Program> type, String message) {
    assertThatThrownBy(() -> run(type)).hasMessageContaining(message);
  }

  static class SmallTable implements Program {
    final Map<Integer, Integer> map = new HashMap<>(Map.of(9, 9));
    final Set<Integer> keys = map.keySet();
    Map<Integer, Integer> other = new HashMap<>(4);
    transient Set<Integer> otherKeys = other.keySet();

    @Override
    public Object step(int i) {
      map.put(i, i);
      other.put(i, i);
      return keys.size() + " " + otherKeys.size();
    }
  }

  static class SwappedLists implements Program {
    List<Integer> front = new ArrayList<>();
    List<Integer> back = new ArrayList<>();
    List<Integer> current = front;

    @Override
    public Object step(int i) {
      current.add(i);
      current = i % 2 == 0 ? back : front;
      return List.of(front, back);
    }
  }

  static class Draft implements Program {
    Map<Integer, Integer> committed = new TreeMap<>();
    Map<Integer, Integer> draft = committed;

    @Override
    public Object step(int i) {
      committed = draft;
      draft = new TreeMap<>(committed);
      draft.put(i, i);
      return committed;
    }
  }

  static class EarlierAlias implements Program {
    Map<Integer, Integer> selected = new HashMap<>();
    final Map<Integer, Integer> map = new TreeMap<>(Comparator.comparing(key -> -key));
    transient Map<Integer, Integer> view = Collections.unmodifiableMap(map);

    @Override
    public Object step(int i) {
      selected = map;
      selected.put(i, i);
      return view;
    }
  }

  static class Enums implements Program {
    final JsonArray days = new JsonArray();
    Object last;

    @Override
    public Object step(int i) {
      String known = days.contains(DayOfWeek.MONDAY) + " " + (last instanceof DayOfWeek);
      last = DayOfWeek.of(i + 1);
      days.add(last);
      return known;
    }
  }

  static class Nodes implements Program {
    final ObjectNode root = JsonNodeFactory.instance.objectNode();
    final ArrayNode all = root.putArray("all");

    @Override
    public Object step(int i) {
      all.add(1L).add(0.1f).add((short) 1).add(new BigDecimal("1.50")).add(new byte[1]).addNull();
      return root
          + " "
          + StreamSupport.stream(all.spliterator(), false).map(Object::getClass).toList();
    }
  }

  static class UntypedNumbers implements Program {
    @SuppressWarnings("serial")
    static class Attributes extends HashMap<String, Object> {}

    final Attributes own = new Attributes();
    final AtomicReference<Object> last = new AtomicReference<>();
    @JsonAnySetter @JsonAnyGetter final Map<String, Object> any = new TreeMap<>();

    @Override
    public Object step(int i) {
      return Stream.of(own.put("a", 1L), any.put("a", 1L), last.getAndSet(1L))
          .map(Long.class::isInstance)
          .toList();
    }
  }

  static class References implements Program {
    final AtomicReference<long[]> current = new AtomicReference<>(new long[1]);
    final List<long[]> all = new ArrayList<>();
    final AtomicReference<String> name = new AtomicReference<>("");
    final AtomicReference<String> alias = name;

    @Override
    public Object step(int i) {
      current.get()[0]++;
      current.set(new long[1]);
      all.add(current.get());
      name.set("n" + i);
      return alias.get() + all.get(0)[0];
    }
  }

  static class Optionals implements Program {
    sealed interface Payment {}

    record Card(Optional<String> holder) implements Payment {}

    record Order(Optional<Payment> payment, Optional<List<Long>> lines, Optional<Number> total) {}

    final List<Order> orders = new ArrayList<>();
    final Map<Card, Optional<Long>> limits = new LinkedHashMap<>();
    final List<Long> lines = new ArrayList<>();
    Optional<List<Long>> current = Optional.of(lines);
    Optional<String> unset;

    @Override
    public Object step(int i) {
      String before = orders + " " + limits + " " + unset;
      Card card = new Card(Optional.of("h" + i).filter(name -> i != 1));
      current.orElseThrow().add((long) i);
      limits.put(card, card.holder().map(name -> 1L));
      orders.add(new Order(Optional.of(card), current, Optional.of(1L)));
      orders.add(new Order(Optional.empty(), Optional.empty(), Optional.empty()));
      unset = i == 1 ? Optional.empty() : unset;
      return before + lines + orders.get(0).total().orElseThrow().getClass();
    }
  }

  static class OptionalParents implements Program {
    record Folder(Optional<Folder> parent, List<Folder> children) {}

    Folder last = new Folder(Optional.empty(), new ArrayList<>());

    @Override
    public Object step(int i) {
      Folder parent = last.parent().orElse(last);
      last = new Folder(Optional.of(parent), new ArrayList<>());
      parent.children().add(last);
      return parent.children().size() + " " + parent.parent();
    }
  }

  static class OptionalRing implements Program {
    static class Seat {
      int turns;
      Optional<Seat> next = Optional.empty();
    }

    Seat current = new Seat();

    @Override
    public Object step(int i) {
      if (current.next.isEmpty()) {
        current.next = Optional.of(new Seat());
        current.next.orElseThrow().next = Optional.of(current);
      }
      current = current.next.orElseThrow();
      return ++current.turns;
    }
  }

  static class OwnList implements Program {
    @SuppressWarnings("serial")
    static class Lines extends ArrayList<Line<OwnList>> {}

    final Lines lines = new Lines();

    @Override
    public Object step(int i) {
      lines.add(i == 0 ? Line.of(this) : lines.get(0));
      return equals(lines.get(0).owner) + " " + Set.copyOf(lines).size();
    }
  }

  static class Lock implements Program {
    final Object lock = new Object();

    @Override
    public Object step(int i) {
      return lock.getClass();
    }
  }

  static class SharedKey implements Program {
    record Key(List<Integer> parts) {}

    final Map<Key, Integer> map = new LinkedHashMap<>();
    final List<Key> keys = new ArrayList<>();

    @Override
    public Object step(int i) {
      keys.add(new Key(new ArrayList<>(List.of(i))));
      map.put(keys.get(i), i);
      return map.get(keys.get(0));
    }
  }

  static class DerivedFromParent implements Program {
    static class Node {
      Node parent;
      final List<Node> children = new ArrayList<>();
      final transient int depth;

      @JsonCreator
      Node(@JsonProperty("parent") Node parent) {
        this.parent = parent;
        depth = parent == null ? 0 : parent.depth + 1;
      }
    }

    final Node root = new Node(null);

    @Override
    public Object step(int i) {
      root.children.add(new Node(root));
      return root.children.get(0).depth;
    }
  }

  static class DerivedFromElements implements Program {
    static class Order {
      final List<Line<Order>> lines;
      transient int count;

      @JsonCreator
      Order(@JsonProperty("lines") List<Line<Order>> lines) {
        this.lines = lines;
        count = lines.size();
      }
    }

    final Order order = new Order(new ArrayList<>());

    @Override
    public Object step(int i) {
      order.lines.add(Line.of(order));
      return ++order.count;
    }
  }

  static class DerivedBySetter implements Program {
    List<Line<DerivedBySetter>> lines = new ArrayList<>();
    transient int count;

    @JsonSetter("lines")
    void index(List<Line<DerivedBySetter>> loaded) {
      lines = loaded;
      count = loaded.size();
    }

    @Override
    public Object step(int i) {
      lines.add(Line.of(this));
      return ++count;
    }
  }

  static class ValidatedAndCopied implements Program {
    record Order(List<Line<Order>> lines) {
      Order {
        Objects.checkIndex(0, lines.size());
        lines = new ArrayList<>(lines);
      }
    }

    final List<Order> orders = new ArrayList<>();

    @Override
    public Object step(int i) {
      Line<Order> line = new Line<>();
      line.owner = new Order(List.of(line));
      orders.add(line.owner);
      return orders.get(0).lines().get(0).owner.lines().size();
    }
  }

  static class RankedCycle implements Program {
    final List<Line<RankedCycle>> lines = new ArrayList<>();
    final Set<Integer> ranks =
        new TreeSet<>(Comparator.comparing(at -> -lines.indexOf(lines.get(at))));

    @Override
    public Object step(int i) {
      lines.add(Line.of(this));
      ranks.add(i);
      return ranks;
    }
  }

  static class WrappedCycle implements Program {
    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = JsonTypeInfo.As.WRAPPER_OBJECT)
    static class Node {
      Node next;
    }

    final Node root = new Node();

    @Override
    public Object step(int i) {
      boolean isClosed = root.equals(root.next);
      root.next = root;
      return isClosed;
    }
  }

  static class UntypedKey implements Program {
    final Map<List<Object>, Integer> map = new LinkedHashMap<>();

    @Override
    public Object step(int i) {
      return map.put(List.of("a", 1L), i);
    }
  }

  static class DerivedBothWays implements Program {
    static class Node {
      final Node parent;
      final List<Node> children;
      transient int count;

      @JsonCreator
      Node(@JsonProperty("parent") Node parent, @JsonProperty("children") List<Node> children) {
        this.parent = parent;
        this.children = children;
        count = children.size() + (parent == null ? 0 : 1);
      }
    }

    final Node root = new Node(null, new ArrayList<>());

    @Override
    public Object step(int i) {
      root.children.add(new Node(root, List.of()));
      return ++root.count;
    }
  }

  static class DetachedView implements Program {
    final List<List<Integer>> earlier = new ArrayList<>();
    final List<Integer> list = new ArrayList<>();
    final transient List<Integer> view = Collections.unmodifiableList(list);

    @Override
    public Object step(int i) {
      return earlier.add(list);
    }
  }

  static class ImmutableConstants implements Program {
    sealed interface Owner {
      Owner NOBODY = new User("", List.of());
    }

    record User(String name, List<String> roles) implements Owner {
      static final User ROOT = new User("root", List.of("all"));
    }

    User user = User.ROOT;
    final List<Owner> owners = new ArrayList<>();

    @Override
    public Object step(int i) {
      owners.add(i == 1 ? new User("", List.of()) : Owner.NOBODY);
      return (user == User.ROOT) + " " + owners.stream().map(each -> each == Owner.NOBODY).toList();
    }
  }

  @Test
  void aMigratedConstantKeepsItsNewValue() {
    RaftModel<ImmutableConstants> model =
        RaftModel.json(ImmutableConstants.class, ImmutableConstants::new)
            .write("step", Step.class, (state, step, ctx) -> state.user.name());
    TestModel<ImmutableConstants> test = TestModel.of(model);
    assertThat(test.apply(new Step(0))).isEqualTo("root");

    test =
        test.upgradeTo(
            model
                .version(1)
                .migrate(
                    (from, json) -> {
                      json.getJsonObject("user").put("name", "admin");
                      return json;
                    }));

    assertThat(test.apply(new Step(1))).isEqualTo("admin");
  }

  static class Sentinel implements Program {
    static final Line<String> NONE = new Line<>();
    Line<String> line = NONE;

    @Override
    public Object step(int i) {
      return line.equals(NONE);
    }
  }

  static class ConcurrentTie implements Program {
    final ConcurrentMap<Integer, Integer> map = new ConcurrentHashMap<>(Map.of(1, 0, 2, 0));

    @Override
    public Object step(int i) {
      return map.keySet().iterator().next();
    }
  }

  static class ConcreteTie implements Program {
    final ConcurrentHashMap<Integer, Integer> map = new ConcurrentHashMap<>(Map.of(1, 0, 64, 0));

    @Override
    public Object step(int i) {
      return map.keySet().iterator().next();
    }
  }

  static class Adder implements Program {
    final LongAdder sum = new LongAdder();

    @Override
    public Object step(int i) {
      return sum;
    }
  }

  static class ViewsOfArrays implements Program {
    final String[] names = {"a", "b"};
    final List<String> list = Arrays.asList(names);
    final byte[] bytes = new byte[8];
    final ByteBuffer buffer = ByteBuffer.wrap(bytes);
    final byte[] header = new byte[4];
    final transient ByteBuffer fields = ByteBuffer.wrap(header);

    @Override
    public Object step(int i) {
      names[i % 2] = "x" + i;
      buffer.put((byte) (i + 1));
      header[i] = 1;
      return list + Arrays.toString(bytes) + fields.getInt(0);
    }
  }

  static class UntypedRecords implements Program {
    record Note(long at, List<String> lines) {}

    JsonObject notes = new JsonObject();
    Object last;

    @Override
    public Object step(int i) {
      if (last instanceof Note note) {
        note.lines().add("seen");
      }
      last = new Note(i, new ArrayList<>());
      notes.put("n" + i, last);
      return notes.getMap();
    }
  }
}
