package io.vertxraft.app.scenarios.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonPOJOBuilder;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import io.vertxraft.app.testkit.TestModel;
import java.util.AbstractList;
import java.util.AbstractQueue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Classes in the style of Lombok and Guava work, or are refused with a remedy that works. */
@SuppressWarnings("deprecation") // the JSON state
class LibraryTypesTest {
  record Put(String name) implements Write<Void> {}

  @JsonDeserialize(builder = Quota.Builder.class)
  static final class Quota {
    final String owner;
    final int limit;

    Quota(String owner, int limit) {
      this.owner = owner;
      this.limit = limit;
    }

    @JsonPOJOBuilder(withPrefix = "")
    static final class Builder {
      private String owner;
      private Integer chosenLimit;

      public Builder owner(String name) {
        owner = "user:" + name;
        return this;
      }

      public Builder limit(int limit) {
        chosenLimit = limit;
        return this;
      }

      public Quota build() {
        return new Quota(owner, chosenLimit == null ? 10 : chosenLimit);
      }
    }
  }

  static final class Quotas {
    final List<Quota> all = new ArrayList<>();
  }

  @Test
  void aBuildersMethodIsCalledOnlyForAPropertyWithoutAField() {
    record Add(Quota quota) implements Write<Void> {}
    TestModel<Quotas> test =
        TestModel.of(
            RaftModel.json(Quotas.class, Quotas::new)
                .writeVoid("add", Add.class, (s, w, ctx) -> s.all.add(w.quota())));

    test.apply(new Add(new Quota.Builder().owner("ada").limit(3).build()));

    Quota loaded = test.restart().state().all.get(0);
    assertThat(loaded.limit).isEqualTo(3);
    assertThat(loaded.owner).isEqualTo("user:ada");
  }

  /** An immutable list, which Jackson's own serializer writes. */
  static final class Frozen<E> extends AbstractList<E> {
    private final transient List<E> elements;

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    Frozen(List<E> elements) {
      this.elements = List.copyOf(elements);
    }

    @Override
    public E get(int index) {
      return elements.get(index);
    }

    @Override
    public int size() {
      return elements.size();
    }
  }

  static final class Entry {
    final Map<String, String> labels = new HashMap<>();
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.CLASS, include = JsonTypeInfo.As.WRAPPER_ARRAY)
  static final class Wrapped {
    int uses;
  }

  static final class Releases {
    final Entry entry = new Entry();
    final Wrapped wrapped = new Wrapped();
    final Map<String, Frozen<Entry>> entries = new TreeMap<>();
    final Map<String, Frozen<Wrapped>> wrappers = new TreeMap<>();
  }

  /** The immutable maps of an object become mutable when an early release's snapshot is loaded. */
  @Test
  void aMutableObjectStaysSharedWithALibrarysContainer() {
    TestModel<Releases> test =
        TestModel.of(
            RaftModel.json(Releases.class, Releases::new)
                .writeVoid(
                    "release",
                    Put.class,
                    (s, w, ctx) -> {
                      s.entries.put(w.name(), new Frozen<>(List.of(s.entry, s.entry)));
                      s.wrappers.put(w.name(), new Frozen<>(List.of(s.wrapped, s.wrapped)));
                    }));
    test.apply(new Put("r1"));
    test.apply(new Put("r2"));

    Releases loaded = test.restart().state();
    assertThat(loaded.entries.get("r2")).containsExactly(loaded.entry, loaded.entry);
    assertThat(loaded.wrappers.get("r2")).containsExactly(loaded.wrapped, loaded.wrapped);
  }

  interface Multimap {}

  static final class AllArguments {
    final String name;
    final int size;

    AllArguments(String name, int size) {
      this.name = name;
      this.size = size;
    }
  }

  /** Has a serializer and {@code equals}, and loads as another class than its subclass. */
  static class Table {
    @JsonValue
    Map<String, String> cells() {
      return Map.of();
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Table;
    }

    @Override
    public int hashCode() {
      return 0;
    }
  }

  static final class HashedTable extends Table {}

  static final class Evicting extends AbstractQueue<String> {
    @Override
    public Iterator<String> iterator() {
      return Collections.emptyIterator();
    }

    @Override
    public int size() {
      return 0;
    }

    @Override
    public boolean offer(String element) {
      return true;
    }

    @Override
    public String poll() {
      return null;
    }

    @Override
    public String peek() {
      return null;
    }
  }

  record WithLock(Lock lock) {}

  record WithConcreteLock(ReentrantLock lock) {}

  record WithComparator(Comparator<String> order) {}

  record WithMonitor(Object lock) {}

  record WithMultimap(Multimap roles) {}

  record WithValue(AllArguments value) {}

  record WithTable(Table table) {}

  record WithQueue(Queue<String> recent) {}

  static Stream<Arguments> refusals() {
    return Stream.of(
        Arguments.of(new WithLock(null), "make the field static or transient"),
        Arguments.of(new WithConcreteLock(null), "make the field static or transient"),
        Arguments.of(new WithComparator(null), "make the field static or transient"),
        Arguments.of(new WithMonitor(new Object[0]), "make a lock transient"),
        Arguments.of(new WithMultimap(null), "pass its Jackson module, such as GuavaModule"),
        Arguments.of(new WithValue(null), "annotate one with @JsonCreator"),
        Arguments.of(new WithTable(new HashedTable()), "use maps and lists of the JDK"),
        Arguments.of(new WithQueue(new Evicting()), "use a container of the JDK"));
  }

  @ParameterizedTest(name = "{1}")
  @MethodSource("refusals")
  void aRefusalNamesARemedyThatWorks(Object state, String remedy) {
    assertThatThrownBy(() -> build(state.getClass(), () -> state))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(remedy)
        .hasMessageNotContaining("concrete class");
  }

  private static <S> void build(Class<S> type, Supplier<Object> state) {
    RaftModel.json(type, () -> type.cast(state.get()));
  }
}
