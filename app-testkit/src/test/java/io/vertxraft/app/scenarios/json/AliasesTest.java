package io.vertxraft.app.scenarios.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.scenarios.json.InitializedObjectsTest.Ledger;
import io.vertxraft.app.scenarios.json.InitializedObjectsTest.Teller;
import io.vertxraft.app.scenarios.json.ProgramsTest.Program;
import io.vertxraft.app.testkit.TestModel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An unsaved field that refers into the saved state refers to the loaded one afterwards. */
@SuppressWarnings("deprecation") // the JSON state
class AliasesTest {
  @ParameterizedTest
  @ValueSource(
      classes = {
        IntoRecord.class,
        TwoLevelsDeep.class,
        NeedsArguments.class,
        InCycle.class,
        IntoMap.class,
        HandlerTable.class,
        InElements.class,
        OwnerWithCreator.class,
        Cursor.class,
        WiredByParent.class,
        KeepsDefaults.class,
        CachesAndLoggers.class,
        ConstantWeights.class,
        Large.class,
        IndexedSeats.class,
        LastSeat.class
      })
  @Tag("integration")
  void restartsChangeNoReply(Class<? extends Program> type) {
    ProgramsTest.run(type);
  }

  @ParameterizedTest
  @ValueSource(classes = {ClosedComparator.class, Shifted.class, PartlyReplaced.class})
  void aReferenceThatNoLoadCanKeepFailsTheSnapshot(Class<? extends Program> type) {
    assertThatThrownBy(() -> ProgramsTest.run(type))
        .hasMessageContainingAll(".held", "get the object from the saved fields");
  }

  @Test
  void aFieldThatAReleaseAddsRefersToTheLoadedObject() {
    record Before(Branch branch) {}
    TestModel<Before> before =
        TestModel.of(RaftModel.json(Before.class, () -> new Before(new Branch())));

    TwoLevelsDeep after =
        before.upgradeTo(RaftModel.json(TwoLevelsDeep.class, TwoLevelsDeep::new)).state();

    assertThat(after.teller.ledger()).isSameAs(after.branch.ledger);
  }

  record Book(SortedMap<String, Integer> entries) {}

  static class Branch {
    Ledger ledger = new Ledger();
  }

  static class IntoRecord implements Program {
    final Book book = new Book(new TreeMap<>());
    final transient Map<String, Integer> entries = book.entries();
    final transient Set<String> names = Collections.unmodifiableSet(entries.keySet());
    final transient BiConsumer<String, Integer> put = entries::put;

    @Override
    public Object step(int i) {
      entries.put("a" + i, i);
      put.accept("b" + i, i);
      return book + " " + names;
    }
  }

  static class TwoLevelsDeep implements Program {
    final Branch branch = new Branch();
    final transient Teller teller = new Teller(branch.ledger);

    @Override
    public Object step(int i) {
      teller.book(i + 1);
      return branch.ledger.total;
    }
  }

  static class Counter {
    long count;

    @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
    Counter(@JsonProperty("count") long count) {
      this.count = count;
    }
  }

  static class NeedsArguments implements Program {
    final Counter counter = new Counter(7);
    final transient List<Counter> all = List.of(counter);

    @Override
    public Object step(int i) {
      all.get(0).count++;
      return counter.count;
    }
  }

  static class InCycle implements Program {
    static class Node {
      int visits;
      Node next = this;
    }

    final Node head = new Node();
    final transient Node[] entry = {head};

    @Override
    public Object step(int i) {
      entry[0].next.visits++;
      return head.visits;
    }
  }

  static class IntoMap implements Program {
    final Map<String, Ledger> ledgers = new TreeMap<>(Map.of("fees", new Ledger()));
    final transient Ledger fees = ledgers.get("fees");

    @Override
    public Object step(int i) {
      ledgers.put("a" + i, new Ledger());
      fees.total++;
      return ledgers.get("fees").total;
    }
  }

  static class HandlerTable implements Program {
    final Branch branch = new Branch();
    final transient IntConsumer book = new Teller(branch.ledger)::book;
    final transient Map<String, IntConsumer> handlers = Map.of("book", book, "also", book);

    @Override
    public Object step(int i) {
      book.accept(1);
      handlers.get("book").accept(10);
      handlers.get("also").accept(100);
      return branch.ledger.total;
    }
  }

  static class InElements implements Program {
    final List<TwoLevelsDeep> all = new ArrayList<>();

    @Override
    public Object step(int i) {
      all.add(new TwoLevelsDeep());
      return all.stream().map(each -> each.step(i)).toList();
    }
  }

  static class OwnerWithCreator implements Program {
    static class Named {
      final String name;
      final Branch branch = new Branch();
      final transient Ledger ledger = branch.ledger;

      @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
      Named(@JsonProperty("name") String name) {
        this.name = name;
      }
    }

    final Named named = new Named("main");

    @Override
    public Object step(int i) {
      named.ledger.total++;
      return named.name + named.branch.ledger.total;
    }
  }

  static class Cursor implements Program {
    final Map<Integer, Counter> counters = new TreeMap<>(Map.of(0, new Counter(0)));
    transient int lastKey;
    transient Counter last = counters.get(0);

    @Override
    public Object step(int i) {
      if (lastKey != i % 2) {
        lastKey = i % 2;
        last = counters.computeIfAbsent(lastKey, key -> new Counter(5));
      }
      last.count++;
      return counters.get(i % 2).count;
    }
  }

  static class WiredByParent implements Program {
    static class Till {
      transient Ledger ledger = new Ledger();
    }

    final Ledger ledger = new Ledger();
    final Till till = new Till();

    WiredByParent() {
      till.ledger = ledger;
    }

    @Override
    public Object step(int i) {
      till.ledger.total++;
      return ledger.total;
    }
  }

  static class KeepsDefaults implements Program {
    final Branch branch = new Branch();
    final transient Ledger defaults = branch.ledger;

    @Override
    public Object step(int i) {
      branch.ledger = new Ledger();
      branch.ledger.total = i + 1;
      return defaults.total;
    }
  }

  static class CachesAndLoggers implements Program {
    final List<Ledger> ledgers = new ArrayList<>();
    final transient Logger log = Logger.getLogger("ledgers");
    final transient Map<Integer, Ledger> cache = new HashMap<>();

    @Override
    public Object step(int i) {
      ledgers.add(new Ledger());
      log.finest("added");
      return cache.computeIfAbsent(0, ledgers::get).total++;
    }
  }

  static class ConstantWeights implements Program {
    final Book weights = new Book(new TreeMap<>(Map.of("0", 2, "1", 1, "2", 4, "3", 3)));
    final Set<String> ranked = new TreeSet<>(Comparator.comparing(weights.entries()::get));

    @Override
    public Object step(int i) {
      ranked.add(Integer.toString(i));
      return ranked;
    }
  }

  /** A verification drops most of these entries. */
  static class Large implements Program {
    final Book book = new Book(new TreeMap<>());
    final transient Map<String, Integer> entries = book.entries();

    @Override
    public Object step(int i) {
      for (int j = 0; j < 4_000; j++) {
        entries.put(i + "/" + j, j);
      }
      return book.entries().size();
    }
  }

  static class Seat {
    int bookings;
  }

  static class Hall {
    final Seat[] seats = Stream.generate(Seat::new).limit(12_000).toArray(Seat[]::new);
  }

  static class IndexedSeats implements Program {
    record Offer(Seat seat) {}

    final Hall hall = new Hall();
    final transient List<Offer> offers = Stream.of(hall.seats).map(Offer::new).toList();
    final transient Map<Integer, Seat> byNumber =
        IntStream.range(0, hall.seats.length)
            .boxed()
            .collect(Collectors.toUnmodifiableMap(at -> at, at -> hall.seats[at]));

    @Override
    public Object step(int i) {
      offers.forEach(offer -> offer.seat().bookings++);
      byNumber.values().forEach(seat -> seat.bookings++);
      return Stream.of(hall.seats).mapToInt(seat -> seat.bookings).sum();
    }
  }

  static class LastSeat implements Program {
    final Hall hall = new Hall();
    final transient Seat last = hall.seats[hall.seats.length - 1];

    @Override
    public Object step(int i) {
      last.bookings++;
      return hall.seats[hall.seats.length - 1].bookings;
    }
  }

  static class ClosedComparator implements Program {
    final Branch branch = new Branch();
    final Set<String> held = new TreeSet<>(Comparator.comparingInt(branch.ledger::amountOf));

    @Override
    public Object step(int i) {
      return branch.ledger.entries.put("a" + i, i);
    }
  }

  static class PartlyReplaced implements Program {
    static class Office {
      final Branch branch = new Branch();
      final transient Ledger held = branch.ledger;
    }

    final List<Office> offices = List.of(new Office(), new Office());

    @Override
    public Object step(int i) {
      offices.get(0).branch.ledger = new Ledger();
      return offices.get(1).held.total++;
    }
  }

  static class Shifted implements Program {
    final List<Ledger> ledgers = new ArrayList<>(List.of(new Ledger()));
    final transient Ledger held = ledgers.get(0);

    @Override
    public Object step(int i) {
      ledgers.add(0, new Ledger());
      return held.total++;
    }
  }
}
