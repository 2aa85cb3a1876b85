package io.vertxraft.app.scenarios.releases;

import static io.vertxraft.app.scenarios.releases.CallDesign.FIRST;
import static io.vertxraft.app.scenarios.releases.CallDesign.meaningOf;
import static io.vertxraft.app.scenarios.releases.CallDesign.setsAnAddedComponent;
import static io.vertxraft.impl.text.Text.format;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertxraft.CodecException;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.testkit.TestModel;
import io.vertxraft.app.testkit.UpgradeReport;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Generates releases that add components to a call, with unset, boxed and empty values. The first
 * release refuses exactly the calls, timers and tasks in which one is set, and otherwise gives the
 * replies and rows of a group that runs only the next one. Run more pairs with {@code
 * -Dreleases.seeds}.
 */
class CallPairsPropertiesTest {
  private static final List<CallDesign> RELEASES =
      IntStream.rangeClosed(1, Integer.getInteger("releases.seeds", 60))
          .mapToObj(seed -> CallDesign.random(seed, randomOf(-seed)))
          .toList();

  record State(StateMap<Long, String> rows) {}

  /** Schedules and enqueues a call that the test has prepared. */
  record Defer() implements Write<Void> {}

  private Object deferred;

  private static Random randomOf(long seed) {
    return new Random(seed * 0x9E3779B97F4A7C15L);
  }

  @BeforeAll
  static void compileTheCalls(@TempDir Path directory) throws IOException, IllegalAccessException {
    List<CallDesign> all = Stream.concat(Stream.of(FIRST), RELEASES.stream()).toList();
    String source =
        format(
            "package %s; import io.vertxraft.app.*; import java.util.*;\n%s",
            CallDesign.class.getPackageName(),
            all.stream().map(CallDesign::source).collect(joining()));
    Path file = Files.writeString(directory.resolve("Calls.java"), source);
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "" + file))
        .isZero();
    for (CallDesign each : all) {
      for (String name : List.of("Part", "Call")) {
        MethodHandles.lookup()
            .defineClass(Files.readAllBytes(directory.resolve(name + each.number() + ".class")));
      }
    }
  }

  @SuppressWarnings("unchecked") // the generated class implements both interfaces
  private RaftModel<State> model(RaftModel<State> empty, CallDesign design) {
    Class<?> call = design.type("Call");
    return empty
        .write("store", (Class<Write<String>>) call, (s, w, ctx) -> store(s, w))
        .query("echo", (Class<Query<String>>) call, (s, q) -> meaningOf(q));
  }

  private RaftModel<State> transactional(CallDesign design) {
    return model(RaftModel.transactional(State.class), design);
  }

  private RaftModel<State> deferring(CallDesign design) {
    return transactional(design)
        .task("later", design.type("Call"))
        .writeVoid(
            "defer",
            Defer.class,
            (s, w, ctx) -> {
              ctx.schedule(Duration.ofSeconds(1), (Write<?>) deferred);
              ctx.enqueue(deferred);
            });
  }

  private static String store(State state, Object call) {
    state.rows().put((Long) CallDesign.get(call, "id"), meaningOf(call));
    return meaningOf(call);
  }

  private static List<Map.Entry<Long, String>> rowsOf(TestModel<State> test) {
    return test.state().rows().entries().toList();
  }

  private static void forEachRelease(BiConsumer<CallDesign, Random> check) {
    for (CallDesign next : RELEASES) {
      try {
        check.accept(next, randomOf(next.number()));
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError(next.source(), e);
      }
    }
  }

  @Test
  void aCallIsRejectedOrGivesTheRepliesAndRowsOfTheNextRelease() {
    RaftModel<State> first = transactional(FIRST);
    forEachRelease((next, random) -> compareCalls(first, transactional(next), next, random));
  }

  @Test
  void soIsOneOfAManagedModel() {
    RaftModel<State> empty = RaftModel.managed(State.class);
    RaftModel<State> first = model(empty, FIRST);
    forEachRelease((next, random) -> compareCalls(first, model(empty, next), next, random));
  }

  private static void compareCalls(
      RaftModel<State> first, RaftModel<State> next, CallDesign design, Random random) {
    TestModel<State> leader = TestModel.of(first);
    TestModel<State> reference = TestModel.of(next);
    for (int i = 0; i < 20; i++) {
      Object call = design.anyCall(random);
      Kind kind = random.nextBoolean() ? Kind.WRITE : Kind.QUERY;
      Frame sent = Frame.of(Model.of(next).registered(kind, call), call);
      assertThat(meaningOf(receive(next, kind, sent))).isEqualTo(meaningOf(call));
      if (setsAnAddedComponent(call)) {
        assertThatThrownBy(() -> receive(first, kind, sent), "%s is accepted", sent.payload())
            .isInstanceOf(CodecException.class);
      } else {
        assertThat(run(leader, kind, receive(first, kind, sent)))
            .isEqualTo(run(reference, kind, call));
      }
    }
    assertThat(rowsOf(leader)).isEqualTo(rowsOf(reference));
  }

  private static Object receive(RaftModel<State> member, Kind kind, Frame sent) {
    Frame received = Frame.parse(sent.toBuffer());
    return Model.of(member).tagged(kind, received.tag()).decode(received.payload());
  }

  private static Object run(TestModel<State> test, Kind kind, Object call) {
    return kind == Kind.WRITE ? test.apply((Write<?>) call) : test.read((Query<?>) call);
  }

  @Test
  void aTimerOrTaskRunsWithAllItsValuesOrWaitsForTheNextRelease() {
    RaftModel<State> first = deferring(FIRST);
    forEachRelease(
        (design, random) -> {
          RaftModel<State> next = deferring(design);
          for (int i = 0; i < 4; i++) {
            deferred = design.anyCall(random);
            compareDeferred(first, next, design);
          }
        });
  }

  private void compareDeferred(RaftModel<State> first, RaftModel<State> next, CallDesign design) {
    TestModel<State> reference = TestModel.of(next);
    reference.apply(new Defer());
    TestModel<State> leader = reference.upgradeTo(first);
    List<String> worked = work(leader, FIRST);
    if (setsAnAddedComponent(deferred)) {
      assertThat(worked).isEmpty();
      assertThatThrownBy(() -> leader.advance(Duration.ofSeconds(2)))
          .hasMessageContaining("cannot be decoded");
      assertThat(rowsOf(leader)).isEmpty();
    } else {
      leader.advance(Duration.ofSeconds(2));
      assertThat(rowsOf(leader)).hasSize(1);
    }
    TestModel<State> upgraded = leader.upgradeTo(next).advance(Duration.ofMinutes(2));
    worked.addAll(work(upgraded, design));

    assertThat(worked).containsExactly(meaningOf(deferred));
    assertThat(rowsOf(upgraded)).isEqualTo(rowsOf(reference.advance(Duration.ofMinutes(2))));
  }

  private static List<String> work(TestModel<State> test, CallDesign design) {
    List<String> received = new ArrayList<>();
    test.runTasks(
        design.type("Call"),
        task -> {
          received.add(meaningOf(task.value()));
          return Future.succeededFuture();
        });
    return received;
  }

  @Test
  void theReleaseCheckNamesEachComponentAndSaysToSendNull() {
    TestModel<State> recorded = TestModel.of(transactional(FIRST));
    recorded.apply((Write<?>) FIRST.anyCall(randomOf(0)));
    forEachRelease(
        (design, random) -> {
          UpgradeReport report = recorded.release().check(transactional(design)).assertSafe();
          for (String path : design.paths()) {
            for (String call : List.of("write 'store'", "query 'echo'")) {
              assertThat(report.changes())
                  .filteredOn(each -> each.contains(format("rejects %s if %s is set", call, path)))
                  .singleElement()
                  .asString()
                  .contains("send null", "until the rollout has ended");
            }
          }
        });
  }
}
