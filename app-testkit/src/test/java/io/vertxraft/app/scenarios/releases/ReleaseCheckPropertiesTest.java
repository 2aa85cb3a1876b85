package io.vertxraft.app.scenarios.releases;

import static io.vertxraft.impl.text.Text.format;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import io.vertxraft.app.scenarios.releases.Design.Flaw;
import io.vertxraft.app.scenarios.releases.Design.Ids;
import io.vertxraft.app.scenarios.releases.Design.Reminder;
import io.vertxraft.app.scenarios.releases.Design.Row;
import io.vertxraft.app.scenarios.releases.Design.TeamIndex;
import io.vertxraft.app.testkit.ModelRelease;
import io.vertxraft.app.testkit.TestModel;
import io.vertxraft.app.testkit.UpgradeReport;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Holds the release check to its word: if it calls a generated pair of releases safe, a rolling
 * upgrade and a rollback give the replies of a group that has stayed on the first release. A
 * release that skips steps is refused at its start, or gives those replies too. Run more pairs with
 * {@code -Dreleases.seeds}.
 */
class ReleaseCheckPropertiesTest {
  private static final int SEEDS = Integer.getInteger("releases.seeds", 120);

  private record Pair(long seed, Design recorded, Design next) {
    static Pair random(long seed) {
      Random random = randomOf(seed);
      Design recorded = Design.random(random);
      return hasCompleteRecord(seed)
          ? new Pair(seed, recorded, recorded.successor(random))
          : new Pair(seed, recorded.with(Flaw.NONE), recorded.carefulSuccessor(random));
    }

    /** Only a record with all calls shows what the next release's handlers read and write. */
    static boolean hasCompleteRecord(long seed) {
      return seed % 3 > 0;
    }
  }

  private static final Design FIRST = Design.FIRST;

  /** The releases of a rename, and of the removal of a component and of a map. */
  private static final List<List<Design>> REMOVALS =
      List.of(
          List.of(
              FIRST,
              FIRST.with(Row.BOTH, false),
              FIRST.with(Row.BOTH, true).retiring(),
              FIRST.with(Row.CREDIT, true).discarding(true)),
          List.of(
              FIRST.with(Row.NEEDS_CREDIT, true),
              FIRST.with(Row.BOTH, false).retiring(),
              FIRST.discarding(true)),
          List.of(
              FIRST.with(Ids.READ),
              FIRST.with(Ids.WRITTEN).withEmailIndex(true).retiring(),
              FIRST.withEmailIndex(true).discarding(true)));

  /** The releases of each procedure in the manual. */
  private static final List<List<Design>> PROCEDURES =
      List.of(
          REMOVALS.get(0),
          REMOVALS.get(1),
          REMOVALS.get(2),
          List.of(FIRST, FIRST.with(Row.BOTH, false).with(Ids.WRITTEN)),
          List.of(FIRST, FIRST.with(TeamIndex.TEAM), FIRST.with(TeamIndex.TEAM_AND_EMAIL), FIRST),
          List.of(
              FIRST,
              FIRST.with(Reminder.HANDLED),
              FIRST.with(Reminder.SCHEDULED),
              FIRST.with(Reminder.REPEATED),
              FIRST.with(Reminder.HANDLED),
              FIRST));

  private static final List<Pair> PAIRS =
      LongStream.rangeClosed(1, SEEDS).mapToObj(Pair::random).toList();

  /** The class of each state, by the source of its components. */
  private static final Map<String, Class<?>> STATES = new HashMap<>();

  @TempDir static Path directory;

  /** The first values of a {@link Random} are alike for small seeds. */
  private static Random randomOf(long seed) {
    return new Random(seed * 0x9E3779B97F4A7C15L);
  }

  @BeforeAll
  static void compileTheStates() throws IOException, IllegalAccessException {
    List<String> states =
        Stream.concat(
                PAIRS.stream().flatMap(pair -> Stream.of(pair.recorded(), pair.next())),
                PROCEDURES.stream().flatMap(List::stream))
            .map(Design::stateComponents)
            .distinct()
            .toList();
    String name = Design.class.getPackageName();
    StringBuilder source = new StringBuilder("package " + name + "; import io.vertxraft.app.*;\n");
    for (int i = 0; i < states.size(); i++) {
      source.append(format("record State%s(%s) {}\n", i, states.get(i)));
    }
    Path file = Files.writeString(directory.resolve("States.java"), source);
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "" + file))
        .isZero();
    for (int i = 0; i < states.size(); i++) {
      byte[] bytes = Files.readAllBytes(directory.resolve("State" + i + ".class"));
      STATES.put(states.get(i), MethodHandles.lookup().defineClass(bytes));
    }
  }

  private static RaftModel<?> modelOf(Design design) {
    return new Users(design).model(STATES.get(design.stateComponents()));
  }

  @Test
  void whatTheCheckCallsSafeIsSafe() {
    int safe = 0;
    for (Pair pair : PAIRS) {
      UpgradeReport report =
          record(pair, !Pair.hasCompleteRecord(pair.seed())).check(modelOf(pair.next()));
      // An upgrade alone also lets either release lead.
      if (report.isUpgradeSafe()) {
        safe++;
        try {
          upgradeAndRollBack(pair, report.isRollbackSafe());
        } catch (AssertionError | RuntimeException e) {
          throw new AssertionError(pair + "\n" + report, e);
        }
      }
    }
    assertThat(safe).as("safe pairs").isBetween(SEEDS / 5, SEEDS * 4 / 5);
  }

  @Test
  void theProceduresOfTheManualAreCalledSafe() {
    for (List<Design> releases : PROCEDURES) {
      for (int i = 1; i < releases.size(); i++) {
        Pair pair = new Pair(i, releases.get(i - 1), releases.get(i));
        UpgradeReport report = record(pair, false).check(modelOf(pair.next()));
        assertThat(report.upgradeProblems()).as("%s", pair).isEmpty();
        assertThat(report.rollbackProblems()).as("%s", pair).isEmpty();
        upgradeAndRollBack(pair, true);
      }
    }
  }

  @Test
  void aReleaseThatSkipsStepsInEitherDirectionIsRefusedOrCorrect() {
    Set<Integer> refusedSteps = new TreeSet<>();
    for (long seed = 1; seed <= SEEDS; seed++) {
      try {
        deployInAnyOrder(randomOf(seed), refusedSteps);
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("seed " + seed, e);
      }
    }
    assertThat(refusedSteps).contains(-3, -2, 2, 3);
  }

  private static void deployInAnyOrder(Random random, Set<Integer> refusedSteps) {
    List<Design> releases = REMOVALS.get(random.nextInt(REMOVALS.size()));
    int current = random.nextInt(releases.size());
    TestModel<?> reference = TestModel.of(modelOf(releases.get(0)));
    TestModel<?> leader = TestModel.of(modelOf(releases.get(current)));
    Users.Register first = new Users.Register(0, "0@example.org", 0, null, false);
    assertThat(leader.apply(first)).isEqualTo(reference.apply(first));
    boolean hasDiscarded = false;
    for (int deployment = 0; deployment < 6; deployment++) {
      compareCalls(leader, reference, random, false);
      // The backfill, which only the first step of the rename needs.
      for (int id = 0; id < 8 && releases.get(current).equals(REMOVALS.get(0).get(1)); id++) {
        leader.apply(new Users.Earn(id, 0));
      }
      hasDiscarded |= releases.get(current).discards();
      int next = random.nextInt(releases.size());
      TestModel<?> started = startOrNull(leader, releases.get(next));
      boolean isAllowed =
          Math.abs(next - current) <= 1 && (!hasDiscarded || next >= releases.size() - 2);
      assertThat(started != null)
          .as("release %s after %s starts", next, current)
          .isEqualTo(isAllowed);
      if (started == null) {
        refusedSteps.add(next - current);
      } else {
        compareQueries(started, reference);
        leader = started;
        current = next;
      }
    }
  }

  private static TestModel<?> startOrNull(TestModel<?> leader, Design next) {
    try {
      return leader.upgradeTo(modelOf(next));
    } catch (AssertionError refusal) {
      assertThat(refusal).hasMessageContaining("the state does not fit this release");
      return null;
    }
  }

  /** Records a release as a developer does, who may forget calls or have an earlier library. */
  private static ModelRelease record(Pair pair, boolean mayBeIncomplete) {
    Random random = randomOf(-pair.seed());
    List<Object> calls =
        new ArrayList<>(
            List.of(
                new Users.Earn(1, 5),
                new Users.Leave(3),
                new Users.Login("1@example.org"),
                new Users.Login("3@example.org"),
                new Users.Balance(2),
                new Users.IsRich(1),
                new Users.Members(1)));
    if (pair.recorded().reminder() != Reminder.NONE) {
      calls.add(new Users.Remind(1));
    }
    calls.removeIf(call -> mayBeIncomplete && random.nextInt(10) == 0);
    TestModel<?> test = TestModel.of(modelOf(pair.recorded()));
    for (long id = 1; id <= 3; id++) {
      test.apply(new Users.Register(id, id + "@example.org", 1, id == 1 ? null : "nick", false));
    }
    calls.forEach(call -> run(test, call));
    test.advance(Duration.ofMinutes(random.nextInt(2)));
    Path file = directory.resolve("release.json");
    test.release().save(file);
    if (mayBeIncomplete && random.nextInt(5) == 0) {
      return ReleaseCheckTest.ofEarlierLibrary(file);
    }
    return ModelRelease.load(file);
  }

  private static void upgradeAndRollBack(Pair pair, boolean readsEveryRow) {
    Random random = randomOf(pair.seed() + SEEDS);
    List<RaftModel<?>> releases = List.of(modelOf(pair.recorded()), modelOf(pair.next()));
    TestModel<?> reference = TestModel.of(releases.get(0));
    TestModel<?> leader = TestModel.of(releases.get(0));
    if (pair.recorded().reminder() == Reminder.REPEATED) {
      leader.apply(new Users.Remind(10));
    }
    // The recorded release leads alone, each leads in turn, and the rollback ends with the first.
    for (int term = 0; term <= 4; term++) {
      leader = leader.upgradeTo(releases.get(term % 2));
      compareCalls(leader, reference, random, term == 0 || readsEveryRow);
      leader.advance(Duration.ofSeconds(3));
      compareQueries(leader.upgradeTo(releases.get(1 - term % 2)), reference);
    }
  }

  private static void compareCalls(
      TestModel<?> leader, TestModel<?> reference, Random random, boolean storesRare) {
    for (int i = 0; i < 15; i++) {
      Object call = anyCall(random, storesRare);
      assertThat(run(leader, call)).as("%s", call).isEqualTo(run(reference, call));
    }
  }

  private static void compareQueries(TestModel<?> follower, TestModel<?> reference) {
    for (int id = 0; id < 8; id++) {
      for (Object query : queriesOf(id)) {
        assertThat(run(follower, query)).as("%s", query).isEqualTo(run(reference, query));
      }
    }
  }

  private static List<Object> queriesOf(int id) {
    return List.of(
        new Users.Login(id + "@example.org"),
        new Users.Balance(id),
        new Users.IsRich(id),
        new Users.Members(id % 2));
  }

  private static Object anyCall(Random random, boolean storesRare) {
    int id = random.nextInt(8);
    return switch (random.nextInt(8)) {
      case 0, 1, 2 ->
          new Users.Register(
              id,
              random.nextInt(8) + "@example.org",
              id % 2,
              random.nextBoolean() ? null : "nick",
              storesRare && random.nextBoolean());
      case 3, 4 -> new Users.Earn(id, 1 + random.nextInt(9));
      case 5 -> new Users.Leave(id);
      default -> queriesOf(id).get(random.nextInt(4));
    };
  }

  private static Object run(TestModel<?> test, Object call) {
    return call instanceof Write<?> write ? test.apply(write) : test.read((Query<?>) call);
  }
}
