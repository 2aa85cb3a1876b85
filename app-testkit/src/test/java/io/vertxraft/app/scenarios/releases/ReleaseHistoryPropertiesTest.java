package io.vertxraft.app.scenarios.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.app.Expires;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.testkit.TestModel;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;

/**
 * Deploys seeded series of releases that drop names, and whose expiries come and go. Each release
 * is refused, or has the rows of a reference. Run more series with {@code -Dreleases.seeds}.
 */
class ReleaseHistoryPropertiesTest {
  private static final int SEEDS = Integer.getInteger("releases.seeds", 60);

  record Put(int id, int firstHours, int secondHours) implements Write<Void> {}

  record Clear() implements Write<Void> {}

  record Ids() implements Query<List<Integer>> {}

  record Bare(int id) {}

  record A(int id, Instant a) {}

  record B(int id, Instant b) {}

  record Both(int id, Instant a, Instant b) {}

  record OnlyA(Instant a) {}

  record OfBare(StateMap<Integer, Bare> rows) {}

  record OfA(StateMap<Integer, A> rows) {}

  record OfB(StateMap<Integer, B> rows) {}

  record OfOnlyA(StateMap<Integer, OnlyA> rows) {}

  record OfBoth(StateMap<Integer, Both> rows) {}

  record WithMap(StateMap<Integer, Both> rows, StateMap<Integer, Bare> more) {}

  record MapWithoutB(StateMap<Integer, A> rows, StateMap<Integer, Bare> more) {}

  record ByA(@Expires(by = "a") StateMap<Integer, Both> rows) {}

  record ByB(@Expires(by = "value.b") StateMap<Integer, Both> rows) {}

  private static <S, R> RaftModel<S> model(
      Class<S> type, Function<S, StateMap<Integer, R>> rows, BiFunction<Put, Instant, R> row) {
    return RaftModel.transactional(type)
        .writeVoid(
            "put", Put.class, (s, w, ctx) -> rows.apply(s).put(w.id(), row.apply(w, ctx.now())))
        .writeVoid("clear", Clear.class, (s, w, ctx) -> rows.apply(s).clear())
        .query("ids", Ids.class, (s, q) -> rows.apply(s).keys().toList());
  }

  private static Both both(Put put, Instant now) {
    return new Both(
        put.id(),
        now.plus(Duration.ofHours(put.firstHours())),
        now.plus(Duration.ofHours(put.secondHours())));
  }

  private static final RaftModel<?> BARE =
      model(OfBare.class, OfBare::rows, (put, now) -> new Bare(put.id()));
  private static final RaftModel<?> BOTH =
      model(OfBoth.class, OfBoth::rows, ReleaseHistoryPropertiesTest::both);
  private static final RaftModel<?> BY_A =
      model(ByA.class, ByA::rows, ReleaseHistoryPropertiesTest::both);
  private static final RaftModel<?> BY_B =
      model(ByB.class, ByB::rows, ReleaseHistoryPropertiesTest::both);

  /** Each release adds one name. */
  private static final List<RaftModel<?>> HISTORY =
      List.of(
          BARE,
          model(OfA.class, OfA::rows, (put, now) -> new A(put.id(), now)),
          BOTH,
          model(WithMap.class, WithMap::rows, ReleaseHistoryPropertiesTest::both));

  /** Each lacks the name that the release of {@link #HISTORY} at its position has added. */
  private static final List<RaftModel<?>> DROPS =
      List.of(
          RaftModel.transactional(OfOnlyA.class),
          RaftModel.transactional(OfB.class),
          RaftModel.transactional(MapWithoutB.class));

  private static void forEachSeed(LongConsumer run) {
    for (long seed = 1; seed <= SEEDS; seed++) {
      try {
        run.accept(seed * 0x9E3779B97F4A7C15L);
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("seed " + seed, e);
      }
    }
  }

  private static TestModel<?> startOrNull(TestModel<?> leader, RaftModel<?> next) {
    try {
      return leader.upgradeTo(next);
    } catch (AssertionError refusal) {
      assertThat(refusal).hasMessageContaining("the state does not fit this release");
      return null;
    }
  }

  @Test
  void everyRollbackStartsAndEveryDropIsRefused() {
    forEachSeed(seed -> addAndRollBack(new Random(seed)));
  }

  private static void addAndRollBack(Random random) {
    TestModel<?> leader = TestModel.of(BARE);
    leader.apply(new Put(7, 0, 0));
    for (int step = 0, current = 0; step < 8; step++) {
      boolean adds = current < HISTORY.size() - 1 && random.nextInt(3) > 0;
      current = adds ? current + 1 : random.nextInt(current + 1);
      leader = leader.upgradeTo(HISTORY.get(current));
      assertThat(leader.read(new Ids())).containsExactly(7);
      for (int name = 0; name < current; name++) {
        assertThat(startOrNull(leader, DROPS.get(name)))
            .as("the release without name %d after release %d", name, current)
            .isNull();
      }
    }
  }

  @Test
  void onlyAnExpiryThatIsConfirmedOrAsOldAsTheRowsRemovesThem() {
    forEachSeed(seed -> new Expiries(new Random(seed)).run());
  }

  /** One series, beside a reference that counts in hours. */
  private static final class Expiries {
    private static final List<RaftModel<?>> RELEASES = List.of(BARE, BOTH, BY_A, BY_B);

    private final Random random;
    private final Map<Integer, Put> deadlines = new TreeMap<>();
    private RaftModel<?> release = BOTH;
    private TestModel<?> leader = TestModel.of(release);
    private boolean isInEffect;
    private int hour;

    Expiries(Random random) {
      this.random = random;
    }

    void run() {
      put();
      for (int step = 0; step < 30; step++) {
        switch (random.nextInt(10)) {
          case 0, 1, 2 -> deploy(RELEASES.get(random.nextInt(RELEASES.size())));
          case 3 -> {
            leader.confirmExpiry();
            isInEffect = expires();
          }
          case 4 -> {
            leader.apply(new Clear());
            deadlines.clear();
          }
          default -> put();
        }
        isInEffect |= expires() && deadlines.isEmpty();
        leader.advance(Duration.ofHours(1));
        hour++;
        deadlines.values().removeIf(row -> isInEffect && deadlineOf(row) <= hour);
        assertThat(leader.read(new Ids())).containsExactlyElementsOf(deadlines.keySet());
      }
    }

    private boolean expires() {
      return release == BY_A || release == BY_B;
    }

    private int deadlineOf(Put row) {
      return release == BY_A ? row.firstHours() : row.secondHours();
    }

    private void deploy(RaftModel<?> next) {
      TestModel<?> started = startOrNull(leader, next);
      assertThat(started == null).as("refused").isEqualTo(isInEffect && next == BARE);
      if (started != null) {
        isInEffect &= next == release;
        release = next;
        leader = started;
      }
    }

    private void put() {
      Put put = new Put(random.nextInt(6), 1 + random.nextInt(6), 1 + random.nextInt(6));
      leader.apply(put);
      if (release == BARE) {
        // A built record keeps the unknown values of the one that it replaces.
        deadlines.putIfAbsent(put.id(), new Put(put.id(), Integer.MAX_VALUE, Integer.MAX_VALUE));
      } else {
        deadlines.put(
            put.id(), new Put(put.id(), hour + put.firstHours(), hour + put.secondHours()));
      }
    }
  }
}
