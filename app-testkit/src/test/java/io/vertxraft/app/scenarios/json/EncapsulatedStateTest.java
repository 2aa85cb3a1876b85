package io.vertxraft.app.scenarios.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonValue;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.scenarios.json.ProgramsTest.Program;
import io.vertxraft.app.testkit.TestModel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Classes that guard their containers with copies and wrappers survive restarts. */
@SuppressWarnings("deprecation") // the JSON state
class EncapsulatedStateTest {
  @ParameterizedTest
  @ValueSource(
      classes = {
        GetterWithWrapper.class,
        GetterWithDeepCopy.class,
        GetterOfArgument.class,
        Mementos.class,
        WrappedArgument.class,
        SortingConstructor.class,
        ValidatingSetter.class,
        WrapperInKey.class,
        HeldContainers.class
      })
  void restartsChangeNoReply(Class<? extends Program> type) {
    ProgramsTest.run(type);
  }

  @Test
  void aCopiedViewOfAWritableListIsRefused() {
    assertThatThrownBy(() -> ProgramsTest.run(CopiedView.class))
        .hasMessageContaining("would make two of it");
  }

  @Test
  void aCaseInsensitiveReplyKeepsItsOrder() {
    record Names() implements Query<SortedSet<String>> {}
    SortedSet<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    names.addAll(List.of("ada", "Bob", "eve"));
    RaftModel<long[]> model =
        RaftModel.json(long[].class, () -> new long[1])
            .query("names", Names.class, (state, query) -> names);

    assertThat(TestModel.of(model).read(new Names())).containsExactly("ada", "Bob", "eve");
  }

  static class GetterWithWrapper implements Program {
    private final List<Integer> items = new ArrayList<>();

    @JsonProperty
    List<Integer> getItems() {
      return Collections.unmodifiableList(items);
    }

    @Override
    public Object step(int i) {
      items.add(i);
      return items;
    }
  }

  static class GetterWithDeepCopy implements Program {
    private final Map<String, List<Integer>> lines = new LinkedHashMap<>();

    @JsonProperty
    Map<String, List<Integer>> getLines() {
      Map<String, List<Integer>> copy = new LinkedHashMap<>();
      lines.forEach((key, list) -> copy.put(key, List.copyOf(list)));
      return Collections.unmodifiableMap(copy);
    }

    @Override
    public Object step(int i) {
      lines.computeIfAbsent("a", key -> new ArrayList<>()).add(i);
      return lines;
    }
  }

  static class GetterOfArgument implements Program {
    static class Order {
      private final List<Integer> lines;

      @JsonCreator
      Order(@JsonProperty("lines") List<Integer> lines) {
        this.lines = lines;
      }

      @JsonProperty
      List<Integer> getLines() {
        return List.copyOf(lines);
      }
    }

    final Order order = new Order(new ArrayList<>());

    @Override
    public Object step(int i) {
      order.lines.add(i);
      return order.getLines();
    }
  }

  static class Mementos implements Program {
    record Memento(List<Integer> items) {}

    static class Bag {
      final List<Integer> items;

      @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
      Bag(Memento saved) {
        items = saved.items();
      }

      @JsonValue
      Memento save() {
        return new Memento(List.copyOf(items));
      }
    }

    final List<Bag> bags = new ArrayList<>();
    final List<String> none = List.of();
    final List<String> alsoNone = List.of();

    @Override
    public Object step(int i) {
      bags.add(new Bag(new Memento(new ArrayList<>())));
      bags.add(new Bag(new Memento(new ArrayList<>())));
      bags.get(i).items.add(i);
      return bags.stream().map(Bag::save).toList();
    }
  }

  static class WrappedArgument implements Program {
    static class Journal {
      final List<Integer> lines;
      private final transient List<Integer> writable;

      @JsonCreator
      Journal(@JsonProperty("lines") List<Integer> given) {
        writable = given;
        lines = Collections.unmodifiableList(given);
      }
    }

    final Journal journal = new Journal(new ArrayList<>());

    @Override
    public Object step(int i) {
      journal.writable.add(i);
      return journal.lines;
    }
  }

  static class SortingConstructor implements Program {
    record Hand(List<Integer> cards) {
      Hand {
        cards.sort(null);
        cards = Collections.unmodifiableList(cards);
      }
    }

    final List<Hand> hands = new ArrayList<>();

    @Override
    public Object step(int i) {
      hands.add(new Hand(new ArrayList<>(List.of(9, i))));
      return hands;
    }
  }

  static class ValidatingSetter implements Program {
    List<Integer> ids = List.of();

    @JsonSetter("ids")
    void replace(List<Integer> given) {
      if (given.contains(null)) {
        throw new IllegalArgumentException("an id is null");
      }
      ids = List.copyOf(given);
    }

    @Override
    public Object step(int i) {
      List<Integer> before = ids;
      replace(new ArrayList<>(List.of(i)));
      return before;
    }
  }

  static class WrapperInKey implements Program {
    record Labels(Map<String, Integer> values) {
      Labels {
        values = Collections.unmodifiableMap(new TreeMap<>(values));
      }
    }

    record Series(Labels labels, int count) {}

    final Map<Labels, Series> series = new LinkedHashMap<>();

    @Override
    public Object step(int i) {
      Labels labels = new Labels(Map.of("shard", i));
      series.put(labels, new Series(labels, i));
      return series;
    }
  }

  static class HeldContainers implements Program {
    final List<long[]> all = new ArrayList<>();
    Optional<List<long[]>> selected = Optional.empty();
    final AtomicReference<Map<String, Set<Integer>>> tags = new AtomicReference<>(new TreeMap<>());

    @Override
    public Object step(int i) {
      all.add(new long[1]);
      selected.ifPresent(counters -> counters.get(0)[0]++);
      selected = Optional.of(List.of(all.get(0)));
      tags.get().computeIfAbsent("a", key -> new LinkedHashSet<>()).add(9 - i);
      return all.get(0)[0] + " " + tags;
    }
  }

  static class CopiedView implements Program {
    static class Reader {
      List<Integer> seen = List.of();

      @JsonSetter("seen")
      void copy(List<Integer> loaded) {
        seen = List.copyOf(loaded);
      }
    }

    final List<Integer> log = new ArrayList<>();
    final Reader reader = new Reader();

    @Override
    public Object step(int i) {
      reader.seen = Collections.unmodifiableList(log);
      return log.add(i);
    }
  }
}
