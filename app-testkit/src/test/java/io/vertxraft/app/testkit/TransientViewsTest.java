package io.vertxraft.app.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.app.testkit.InitializedObjectsTest.Ledger;
import io.vertxraft.app.testkit.ProgramsTest.Program;
import java.nio.ByteBuffer;
import java.nio.IntBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
        ViewsOfCache.class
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
        IntsOfBytes.class
      })
  void aViewThatNoLoadCanKeepFailsTheSnapshot(Class<? extends Program> type) {
    assertThatThrownBy(() -> ProgramsTest.run(type))
        .hasMessageContainingAll(".held", "get the object from the saved fields");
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
}
