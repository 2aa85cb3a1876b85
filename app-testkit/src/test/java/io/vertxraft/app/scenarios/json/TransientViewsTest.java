package io.vertxraft.app.scenarios.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import io.vertxraft.app.scenarios.json.InitializedObjectsTest.Ledger;
import io.vertxraft.app.scenarios.json.ProgramsTest.Program;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.IntBuffer;
import java.nio.LongBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.commons.support.ReflectionSupport;

/** A transient view shows the loaded container after a restart, or the snapshot fails. */
class TransientViewsTest {
  @ParameterizedTest
  @ValueSource(
      classes = {
        SubLists.class,
        SubListOfObjects.class,
        UnusedSubList.class,
        FinalSubLists.class,
        ViewsOfArrays.class,
        AdaptersOfOwn.class,
        RangesOfOwnSets.class,
        RangesInElements.class,
        ConstantRange.class,
        ViewsOfCache.class,
        ViewOfCreator.class,
        WindowOfSetter.class,
        ViewBesideStrictSetter.class,
        ViewsOfFilledBytes.class,
        ResizedBytes.class,
        OtherBuffers.class,
        RangesOfArrays.class,
        IndexesInAdapters.class,
        MovingVariables.class
      })
  void restartsChangeNoReply(Class<? extends Program> type) {
    ProgramsTest.run(type);
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        GrowingSubList.class,
        SetFromMap.class,
        CheckedList.class,
        RangeOfMap.class,
        RangeOfNestedSet.class,
        DescendingKeys.class,
        HeldEntry.class,
        IntsOfBytes.class,
        RangeWithComparator.class,
        KeysWithComparator.class,
        RangeThatIsNotFinal.class,
        RangeOfReplacedSet.class,
        ReadOnlyEntries.class,
        RangeOfEmptyArray.class
      })
  void aViewThatNoLoadCanKeepFailsTheSnapshot(Class<? extends Program> type) {
    assertThatThrownBy(() -> ProgramsTest.run(type))
        .hasMessageContainingAll(".held", "get the object from the saved fields");
  }

  @Test
  void aRangeOfASetThatAnEarlierFieldSharesFailsTheSnapshot() {
    assertThatThrownBy(() -> ProgramsTest.run(RangeOfSharedSet.class))
        .hasMessageContaining("a transient view would lose its container");
  }

  @Test
  @EnabledForJreRange(min = JRE.JAVA_21)
  void reversedListsFollowTheirOwn() {
    ProgramsTest.run(ReversedLists.class);
  }

  @Test
  void theSearchForViewsChangesNoStaticContainer() {
    ProgramsTest.run(BesideConstants.class);

    assertThat(BesideConstants.ARRAY).containsExactly("a", "b");
    assertThat(BesideConstants.SET).containsExactly("a", "b");
  }

  record Box<T>(T content) {}

  private static List<Integer> zeros() {
    return new ArrayList<>(List.of(0, 0, 0, 0));
  }

  static class SubLists implements Program {
    final List<Integer> own = zeros();
    final Box<List<Integer>> boxed = new Box<>(zeros());
    final Box<List<Integer>> fixed = new Box<>(Arrays.asList(0, 0, 0));
    final List<List<Integer>> rows = new ArrayList<>(List.of(zeros(), zeros()));
    final transient List<List<Integer>> ranges =
        List.of(
            own.subList(1, 3),
            boxed.content().subList(1, 4).subList(1, 2),
            fixed.content().subList(2, 3),
            rows.get(1).subList(1, 3));
    final transient List<Integer> readOnly =
        Collections.unmodifiableList(boxed.content().subList(2, 4));

    @Override
    public Object step(int i) {
      ranges.forEach(range -> range.set(0, range.get(0) + 1));
      return own + " " + boxed + fixed + rows + readOnly;
    }
  }

  static class SubListOfObjects implements Program {
    final List<Ledger> ledgers = new ArrayList<>(List.of(new Ledger(), new Ledger()));
    final transient List<Ledger> last = ledgers.subList(1, 2);

    @Override
    public Object step(int i) {
      if (i % 2 == 1) {
        ledgers.set(1, new Ledger());
      }
      last.get(0).total += i + 1;
      return ledgers.get(1).total;
    }
  }

  static class FinalSubLists implements Program {
    final List<Integer> own = zeros();
    final Box<List<Integer>> boxed = new Box<>(zeros());
    final List<Integer> ofOwn = own.subList(1, 3);
    final List<Integer> ofBoxed = boxed.content().subList(1, 3);

    @Override
    public Object step(int i) {
      ofOwn.set(0, i + 1);
      ofBoxed.set(1, i + 1);
      return own + " " + boxed;
    }
  }

  static class UnusedSubList implements Program {
    final Box<List<Integer>> boxed = new Box<>(zeros());
    final transient List<Integer> broken = boxed.content().subList(0, 1);

    @Override
    public Object step(int i) {
      boxed.content().add(0, i + 1);
      return boxed.toString();
    }
  }

  static class ViewsOfArrays implements Program {
    final Box<String[]> names = new Box<>(new String[2]);
    final Box<byte[]> bytes = new Box<>(new byte[8]);
    final Box<ByteBuffer> saved = new Box<>(ByteBuffer.allocate(4));
    final transient ByteBuffer duplicate = saved.content().duplicate();
    final transient List<String> list = Arrays.asList(names.content());
    final transient ByteBuffer buffer = ByteBuffer.wrap(bytes.content()).slice(2, 6);

    @Override
    public Object step(int i) {
      list.set(i % 2, "a" + i);
      buffer.put(i % 6, (byte) (i + 1));
      duplicate.putInt(0, i + 1);
      return Arrays.toString(names.content())
          + Arrays.toString(bytes.content())
          + saved.content().getInt(0);
    }
  }

  static class AdaptersOfOwn implements Program {
    final Map<String, Boolean> map = new TreeMap<>();
    final Deque<String> deque = new ArrayDeque<>();
    final List<String> list = new ArrayList<>();
    final Box<Ledger> ledger = new Box<>(new Ledger());
    final transient Set<String> set = Collections.newSetFromMap(map);
    final transient Queue<String> stack = Collections.asLifoQueue(deque);
    final transient List<String> checked = Collections.checkedList(list, String.class);
    final transient List<Ledger> single = Collections.singletonList(ledger.content());

    @Override
    public Object step(int i) {
      List.of(set, stack, checked).forEach(each -> each.add("a" + i));
      single.get(0).total++;
      return map + " " + deque + list + ledger.content().total;
    }
  }

  static class RangesOfOwnSets implements Program {
    final NavigableSet<String> set = new TreeSet<>();
    final NavigableSet<String> concurrent = new ConcurrentSkipListSet<>();
    final NavigableMap<String, Integer> map = new TreeMap<>();
    final transient Set<String> descending = set.descendingSet();
    final transient Set<String> head = concurrent.headSet("m", false);
    final transient Set<String> keys = map.descendingKeySet();

    @Override
    public Object step(int i) {
      descending.add("a" + i);
      head.add("a" + i);
      map.put("a" + i, i);
      return set + " " + concurrent + keys;
    }
  }

  static class RangesInElements implements Program {
    final RangesOfOwnSets first = new RangesOfOwnSets();
    final List<SubLists> others = new ArrayList<>();

    @Override
    public Object step(int i) {
      others.add(new SubLists());
      return first.step(i) + " " + others.stream().map(each -> each.step(i)).toList();
    }
  }

  static class ConstantRange implements Program {
    final Box<NavigableSet<String>> set = new Box<>(new TreeSet<>(Set.of("a", "z")));
    final transient Set<String> head = set.content().headSet("m", false);

    @Override
    public Object step(int i) {
      set.content().add("z" + i);
      return set + " " + head;
    }
  }

  static class ViewsOfCache implements Program {
    final Box<List<Integer>> saved = new Box<>(new ArrayList<>());
    final transient NavigableMap<Integer, Integer> squares = new TreeMap<>();
    final transient Set<Integer> known = squares.descendingKeySet();

    @Override
    public Object step(int i) {
      saved.content().add(known.contains(i) ? squares.get(i) : i * i);
      squares.put(i, i * i);
      return saved.toString();
    }
  }

  static class BesideConstants implements Program {
    static final String[] ARRAY = {"a", "b"};
    static final NavigableSet<String> SET = new TreeSet<>(List.of(ARRAY));

    final Box<List<String>> list = new Box<>(Arrays.asList(ARRAY));
    final Box<Set<String>> range = new Box<>(SET.headSet("m", false));
    final transient List<String> first = Arrays.asList(ARRAY).subList(0, 1);

    @Override
    public Object step(int i) {
      return list + " " + range + first;
    }
  }

  static class GrowingSubList implements Program {
    final Box<List<Integer>> boxed = new Box<>(zeros());
    final transient List<Integer> held = boxed.content().subList(1, 2);

    @Override
    public Object step(int i) {
      return held.add(i);
    }
  }

  static class SetFromMap implements Program {
    final Box<Map<String, Boolean>> map = new Box<>(new TreeMap<>());
    final transient Set<String> held = Collections.newSetFromMap(map.content());

    @Override
    public Object step(int i) {
      return held.add("a" + i);
    }
  }

  static class CheckedList implements Program {
    final Box<List<String>> list = new Box<>(new ArrayList<>());
    final transient List<String> held = Collections.checkedList(list.content(), String.class);

    @Override
    public Object step(int i) {
      return held.add("a" + i);
    }
  }

  static class RangeOfMap implements Program {
    final Box<NavigableMap<String, Integer>> map = new Box<>(new TreeMap<>());
    final transient Map<String, Integer> held = map.content().headMap("m", false);

    @Override
    public Object step(int i) {
      return held.put("a" + i, i);
    }
  }

  static class RangeOfNestedSet implements Program {
    final Box<NavigableSet<String>> set = new Box<>(new TreeSet<>());
    final transient Set<String> held = set.content().headSet("m", false);

    @Override
    public Object step(int i) {
      return held.add("a" + i);
    }
  }

  static class DescendingKeys implements Program {
    final Box<NavigableMap<String, Integer>> map = new Box<>(new TreeMap<>());
    final transient Set<String> held = map.content().descendingKeySet();

    @Override
    public Object step(int i) {
      return map.content().put("a" + i, i);
    }
  }

  static class HeldEntry implements Program {
    final Map<String, Integer> map = new TreeMap<>(Map.of("a", 0));
    final transient Map.Entry<String, Integer> held = map.entrySet().iterator().next();

    @Override
    public Object step(int i) {
      return held.setValue(i + 1);
    }
  }

  static class IntsOfBytes implements Program {
    final byte[] bytes = new byte[8];
    final transient IntBuffer held = ByteBuffer.wrap(bytes).asIntBuffer();

    @Override
    public Object step(int i) {
      return held.put(0, i + 1).get(0);
    }
  }

  static class ViewOfCreator implements Program {
    static class Book {
      final NavigableMap<String, Integer> levels;
      final transient Set<String> best;

      @JsonCreator
      Book(@JsonProperty("levels") NavigableMap<String, Integer> levels) {
        this.levels = levels == null ? new TreeMap<>() : levels;
        this.best = this.levels.descendingKeySet();
      }
    }

    final Book book = new Book(null);

    @Override
    public Object step(int i) {
      book.levels.put("a" + i, i);
      return book.best;
    }
  }

  static class WindowOfSetter implements Program {
    List<Integer> log = zeros();
    transient List<Integer> recent = log.subList(2, 4);

    @JsonSetter
    void setLog(List<Integer> next) {
      log = next;
      recent = next.subList(next.size() - 2, next.size());
    }

    @Override
    public Object step(int i) {
      String before = recent.toString();
      log.add(i + 1);
      setLog(log);
      return before;
    }
  }

  static class ViewBesideStrictSetter implements Program {
    static class Named {
      String name;
      final NavigableSet<String> set = new TreeSet<>();
      final transient Set<String> descending = set.descendingSet();

      @JsonSetter
      void setName(String next) {
        name = Objects.requireNonNull(next);
      }
    }

    final List<Named> all = new ArrayList<>();

    @Override
    public Object step(int i) {
      all.add(new Named());
      all.get(i).setName("n" + i);
      all.get(0).descending.add("a" + i);
      return all.get(0).set;
    }
  }

  static class ViewsOfFilledBytes implements Program {
    final byte[] bytes = new byte[8];
    final transient ByteBuffer buffer = ByteBuffer.wrap(bytes);
    final transient IntBuffer ints = buffer.asIntBuffer();
    final transient ByteBuffer readOnly = buffer.asReadOnlyBuffer();

    @Override
    public Object step(int i) {
      ints.put(0, ints.get(0) + 1);
      return Arrays.toString(bytes) + readOnly.getInt(0);
    }
  }

  static class ResizedBytes implements Program {
    byte[] bytes = new byte[2];
    transient ByteBuffer buffer = ByteBuffer.wrap(bytes);

    @Override
    public Object step(int i) {
      if (i == 0) {
        bytes = Arrays.copyOf(bytes, 8);
        buffer = ByteBuffer.wrap(bytes);
      }
      buffer.put(4 + i, (byte) 1);
      return Arrays.toString(bytes);
    }
  }

  static class OtherBuffers implements Program {
    final long[] longs = new long[2];
    final char[] chars = {'a', 'b'};
    final transient LongBuffer counts = LongBuffer.wrap(longs).slice(1, 1);
    final transient CharBuffer text = CharBuffer.wrap(chars);

    @Override
    public Object step(int i) {
      counts.put(0, counts.get(0) + 1);
      chars[0]++;
      return Arrays.toString(longs) + text;
    }
  }

  static class RangesOfArrays implements Program {
    record Order(int price) {}

    final Integer[] numbers = {0, 0, 0};
    final Order[] orders = new Order[3];
    final List<String> slots = Arrays.asList(new String[3]);
    final transient List<Integer> ofNumbers = Arrays.asList(numbers).subList(1, 3);
    final transient List<Order> ofOrders = Arrays.asList(orders).subList(2, 3);
    final transient List<String> ofSlots = slots.subList(1, 2);

    @Override
    public Object step(int i) {
      ofNumbers.set(0, i + 1);
      ofOrders.set(0, new Order(i));
      ofSlots.set(0, "a" + i);
      return Arrays.toString(numbers) + Arrays.toString(orders) + slots;
    }
  }

  static class IndexesInAdapters implements Program {
    final Box<Ledger> ledger = new Box<>(new Ledger());
    final transient Map<String, Ledger> byName =
        Collections.synchronizedSortedMap(new TreeMap<>(Map.of("a", ledger.content())));
    final transient List<Ledger> checked =
        Collections.checkedList(new ArrayList<>(List.of(ledger.content())), Ledger.class);
    final transient List<Ledger> copies = Collections.nCopies(2, ledger.content());

    @Override
    public Object step(int i) {
      List.of(byName.get("a"), checked.get(0), copies.get(1)).forEach(each -> each.total++);
      return ledger.content().total;
    }
  }

  static class MovingVariables implements Program {
    final List<Integer> list = new ArrayList<>();
    final Map<String, Integer> map = new TreeMap<>(Map.of("a", 0));
    transient List<Integer> page = list.subList(0, 0);
    transient Map.Entry<String, Integer> first = map.entrySet().iterator().next();

    @Override
    public Object step(int i) {
      list.add(i);
      map.put("a", i + 1);
      page = list.subList(i, i + 1);
      first = map.entrySet().iterator().next();
      return page + " " + first;
    }
  }

  static class ReversedLists implements Program {
    final List<Integer> array = new ArrayList<>();
    final List<Integer> linked = new LinkedList<>();
    final transient List<Object> views = List.of(reversed(array), reversed(linked));

    private static Object reversed(List<Integer> list) {
      return ReflectionSupport.invokeMethod(
          ReflectionSupport.findMethod(List.class, "reversed").orElseThrow(), list);
    }

    @Override
    public Object step(int i) {
      array.add(i);
      linked.add(i);
      return views;
    }
  }

  static class RangeWithComparator implements Program {
    final Box<NavigableSet<String>> set = new Box<>(new TreeSet<>(String.CASE_INSENSITIVE_ORDER));
    final transient Set<String> held = set.content().descendingSet();

    @Override
    public Object step(int i) {
      return held.add("a" + i);
    }
  }

  static class KeysWithComparator implements Program {
    final Box<NavigableMap<String, Integer>> map =
        new Box<>(new TreeMap<>(String.CASE_INSENSITIVE_ORDER));
    final transient Set<String> held = map.content().descendingKeySet();

    @Override
    public Object step(int i) {
      return map.content().put("a" + i, i);
    }
  }

  static class RangeThatIsNotFinal implements Program {
    final Box<NavigableSet<String>> set = new Box<>(new TreeSet<>());
    transient Set<String> held = set.content().headSet("m", false);

    @Override
    public Object step(int i) {
      return held.add("a" + i);
    }
  }

  static class RangeOfReplacedSet implements Program {
    NavigableSet<String> set = new TreeSet<>();
    final transient Set<String> held = set.descendingSet();

    @JsonSetter
    void setSet(NavigableSet<String> next) {
      set = next;
    }

    @Override
    public Object step(int i) {
      return held.add("a" + i);
    }
  }

  static class ReadOnlyEntries implements Program {
    final Box<Map<String, Integer>> map = new Box<>(new TreeMap<>());
    final transient Set<Map.Entry<String, Integer>> held =
        Collections.unmodifiableMap(map.content()).entrySet();

    @Override
    public Object step(int i) {
      return map.content().put("a" + i, i);
    }
  }

  static class RangeOfEmptyArray implements Program {
    final Box<UUID[]> ids = new Box<>(new UUID[4]);
    final transient List<UUID> held = Arrays.asList(ids.content()).subList(1, 3);

    @Override
    public Object step(int i) {
      held.set(0, new UUID(0, i));
      return Arrays.asList(ids.content());
    }
  }

  static class RangeOfSharedSet implements Program {
    final List<Set<String>> all = new ArrayList<>();
    final NavigableSet<String> set = new TreeSet<>();
    final transient Set<String> descending = set.descendingSet();

    @Override
    public Object step(int i) {
      all.add(set);
      descending.add("a" + i);
      return set;
    }
  }
}
