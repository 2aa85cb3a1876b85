package io.vertxraft.app.scenarios.json;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonObject;
import io.vertxraft.app.scenarios.json.ProgramsTest.Program;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What initializers have connected, and what is a constant, stays so in a load. */
class InitializedObjectsTest {
  @ParameterizedTest
  @ValueSource(
      classes = {
        TransientService.class,
        SharedLedger.class,
        BoundMethods.class,
        SeparatedAliases.class,
        BoundComparator.class,
        ReplacedOrKept.class,
        NestedKeys.class,
        ConcurrentKeys.class,
        EnumSetViews.class,
        Tombstones.class,
        CopyOnWrite.class
      })
  void restartsChangeNoReply(Class<? extends Program> type) {
    ProgramsTest.run(type);
  }

  @Test
  void aConstantInACycleIsRefused() {
    assertThatThrownBy(() -> ProgramsTest.run(CyclicSentinel.class))
        .hasMessageContaining("make it a field of the state");
  }

  static class Ledger {
    long total;
    final Map<String, Integer> entries;

    Ledger() {
      this(new TreeMap<>());
    }

    Ledger(Map<String, Integer> entries) {
      this.entries = entries;
    }

    int amountOf(String name) {
      return entries.getOrDefault(name, 0);
    }
  }

  record Teller(Ledger ledger) {
    void book(int amount) {
      ledger.total += amount;
      ledger.entries.put("e" + amount, amount);
    }
  }

  static class TransientService implements Program {
    final Ledger ledger = new Ledger();
    final transient Teller teller = new Teller(ledger);

    @Override
    public Object step(int i) {
      teller.book(i + 1);
      return ledger.total + " " + ledger.entries;
    }
  }

  static class SharedLedger implements Program {
    final Map<String, Integer> entries = new TreeMap<>();
    final Ledger ledger = new Ledger(entries);
    final List<Ledger> open = new ArrayList<>(List.of(ledger));
    final transient Teller teller = new Teller(ledger);

    @Override
    public Object step(int i) {
      teller.book(i + 1);
      return open.get(0).total + " " + entries;
    }
  }

  static class BoundMethods implements Program {
    final AtomicLong last = new AtomicLong();
    final AtomicLong alias = last;
    final transient LongSupplier ids = last::incrementAndGet;
    final JsonObject settings = new JsonObject();
    final transient Map<String, Object> map = settings.getMap();

    @Override
    public Object step(int i) {
      map.put("k" + i, ids.getAsLong());
      return settings + " " + alias;
    }
  }

  static class SeparatedAliases implements Program {
    final List<Ledger> closed = new ArrayList<>();
    Ledger current = new Ledger();
    Ledger previous = current;
    transient Ledger cached = current;

    @Override
    public Object step(int i) {
      previous = current;
      current = new Ledger();
      cached = current;
      cached.total = i;
      closed.add(i == 1 ? current : new Ledger());
      return previous.total + " " + closed.size();
    }
  }

  static class BoundComparator implements Program {
    final Ledger ledger = new Ledger();
    final Set<String> ranking =
        new TreeSet<>(Comparator.comparingInt(ledger::amountOf).thenComparing(name -> name));

    @Override
    public Object step(int i) {
      ledger.entries.put("p" + i, i < 2 ? i : -i);
      ranking.add("p" + i);
      return ranking;
    }
  }

  static class ReplacedOrKept implements Program {
    Ledger replaced = new Ledger();
    final transient Ledger pristine = replaced;
    Ledger kept = new Ledger();
    transient Teller teller = new Teller(kept);

    @Override
    public Object step(int i) {
      replaced = new Ledger();
      replaced.total = i + 1;
      teller.book(i + 1);
      return pristine.total + " " + kept.total;
    }
  }

  static class NestedKeys implements Program {
    final Ledger ledger = new Ledger();
    final Set<String> names = ledger.entries.keySet();

    @Override
    public Object step(int i) {
      ledger.entries.put("e" + i, i);
      return names;
    }
  }

  static class ConcurrentKeys implements Program {
    final Map<Integer, Integer> map = new ConcurrentHashMap<>();
    final Set<Integer> keys = map.keySet();
    final Set<Integer> own = ConcurrentHashMap.newKeySet();

    @Override
    public Object step(int i) {
      map.put(i, i);
      own.add(i);
      return keys.size() + " " + own.size();
    }
  }

  static class EnumSetViews implements Program {
    final Set<DayOfWeek> open = EnumSet.noneOf(DayOfWeek.class);
    final Set<DayOfWeek> saved = Collections.unmodifiableSet(open);
    final EnumSet<DayOfWeek> closed = EnumSet.allOf(DayOfWeek.class);
    final transient Set<DayOfWeek> unsaved = Collections.unmodifiableSet(closed);

    @Override
    public Object step(int i) {
      open.add(DayOfWeek.of(i + 1));
      closed.removeAll(open);
      return saved + " " + unsaved;
    }
  }

  static class Tombstones implements Program {
    record Expired(int reason) {}

    static final Object DELETED = new Object();
    static final Expired EXPIRED = new Expired(0);
    static final byte[] NO_BYTES = new byte[0];

    final List<Object> values = new ArrayList<>();
    final List<byte[]> blobs = new ArrayList<>();

    @Override
    public Object step(int i) {
      values.addAll(List.of(DELETED, new Object(), EXPIRED, new Expired(0)));
      blobs.addAll(List.of(NO_BYTES, new byte[0]));
      return values.stream().filter(value -> value == DELETED || value == EXPIRED).count()
          + " "
          + Collections.frequency(blobs, NO_BYTES);
    }
  }

  static class CopyOnWrite implements Program {
    static final List<Integer> NONE = new ArrayList<>();
    List<Integer> first = NONE;
    List<Integer> second = NONE;

    @Override
    public Object step(int i) {
      if (i > 1) {
        first = first == NONE ? new ArrayList<>() : first;
        first.add(i);
      }
      return first + " " + second;
    }
  }

  static class CyclicSentinel implements Program {
    static class Node {
      static final Node NIL = new Node();
      Node next = this;
    }

    Node head = Node.NIL;

    @Override
    public Object step(int i) {
      return head.equals(Node.NIL);
    }
  }
}
