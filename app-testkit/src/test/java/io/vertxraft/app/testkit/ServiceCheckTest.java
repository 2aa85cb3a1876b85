package io.vertxraft.app.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertxraft.app.Expires;
import io.vertxraft.app.Idempotent;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.StateValue;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.testkit.Parcels.Deliver;
import io.vertxraft.app.testkit.Parcels.Delivered;
import io.vertxraft.app.testkit.Parcels.Deliveries;
import io.vertxraft.app.testkit.Parcels.Send;
import io.vertxraft.app.testkit.impl.RecordedCall;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The release check of models with a time of day, expiry and tasks. */
class ServiceCheckTest {
  private static final Instant PAST = Instant.parse("2001-01-01T00:00:00Z");
  private static final Instant FUTURE = Instant.parse("2901-01-01T00:00:00Z");

  record Login(Instant idleAt, Instant endsAt) {}

  record Put(String id, Login login) implements Write<Void> {}

  record Kept(StateMap<String, Login> logins) {}

  record ByIdle(@Expires(by = "idleAt") StateMap<String, Login> logins) {}

  record ByEnd(@Expires(by = "endsAt") StateMap<String, Login> logins) {}

  record WithNewMap(
      StateMap<String, Login> logins, @Expires(by = "endsAt") StateMap<String, Login> guests) {}

  record Last(StateValue<Instant> at) {}

  record Touch() implements Write<Instant> {}

  record Mail(String to) {}

  record StrictMail(String to) {
    StrictMail {
      if (!to.contains("@")) {
        throw new IllegalArgumentException("no address");
      }
    }
  }

  @TempDir Path directory;

  private static <S> RaftModel<S> logins(Class<S> type, Function<S, StateMap<String, Login>> map) {
    return RaftModel.transactional(type)
        .writeVoid(
            "put", Put.class, (state, put, ctx) -> map.apply(state).put(put.id(), put.login()));
  }

  private static RaftModel<Last> touching(Object task) {
    return RaftModel.transactional(Last.class)
        .write(
            "touch",
            Touch.class,
            (state, touch, ctx) -> {
              if (task != null) {
                ctx.enqueue(task);
              }
              state.at().set(ctx.now());
              return ctx.now();
            });
  }

  private ModelRelease saved(TestModel<?> model) {
    model.release().save(directory.resolve("release.json"));
    return ModelRelease.load(directory.resolve("release.json"));
  }

  private ModelRelease withLogins(RaftModel<?> model) {
    TestModel<?> logins = TestModel.of(model);
    logins.apply(new Put("a", new Login(PAST, PAST)));
    logins.apply(new Put("b", new Login(PAST, FUTURE)));
    logins.apply(new Put("c", new Login(FUTURE, null)));
    return saved(logins);
  }

  private static void assertReplaysAlike(ModelRelease release, RaftModel<?> model) {
    Replay replay = Replay.of(new Replay.Script(Model.of(model), release.log, List.of()));
    assertThat(replay.results().subList(0, release.log.size()))
        .extracting(result -> result.output().reply())
        .isEqualTo(release.log.stream().map(RecordedCall::reply).toList());
  }

  @Test
  void aReplayRepeatsTheIdsOfTasksAndRunsTheirResults() {
    TestModel<Parcels> model = TestModel.of(Parcels.MODEL);
    assertThatThrownBy(() -> model.apply(Idempotent.of("refused", new Send("", 0))));
    UUID id = model.apply(Idempotent.of("k", new Send("ada", 60_000)));
    model.runTasks(Deliver.class, task -> Future.failedFuture("nobody is in"));
    model.advance(Duration.ofSeconds(1)).apply(new Send("bob", 0));
    model.runTasks(Deliver.class, task -> Future.succeededFuture(new Delivered(task.id())));
    model.read(new Deliveries(id));
    model.advance(Duration.ofMinutes(1)).apply(new Send("eve", 1));
    ModelRelease release = saved(model);

    assertReplaysAlike(release, Parcels.MODEL);
    assertThat(release.facts.uncalled()).isEmpty();
    assertThat(release.facts.uses().get(".parcels[*].deliveries").writers())
        .contains("write 'delivered'");
    assertThat(release.check(Parcels.MODEL).assertSafe().changes()).isEmpty();
  }

  @Test
  void aReleaseKeepsTheTimeOfDayIfAHandlerReadsIt() {
    TestModel<Last> model = TestModel.of(touching(null));
    model.apply(new Touch());
    model.now(PAST).apply(new Touch());

    assertReplaysAlike(saved(model), touching(null));
  }

  @Test
  void otherwiseItsFileDoesNotDependOnTheTimeOfDay() throws IOException {
    withLogins(logins(Kept.class, Kept::logins));

    assertThat(Files.readString(directory.resolve("release.json"))).doesNotContain("originMs");
  }

  @Test
  void addingExpiryIsAProblemThatCountsTheRows() {
    UpgradeReport report =
        withLogins(logins(Kept.class, Kept::logins)).check(logins(ByIdle.class, ByIdle::logins));

    assertThat(report.upgradeProblems())
        .singleElement()
        .asString()
        .contains("deletes 2 of the 3 recorded rows at once and 1 later");
    assertThat(report.accept("expiry of logins").assertSafe().toString())
        .doesNotContain("logins.expiry");
  }

  @Test
  void anExpiryThatComesWithItsDeadlineMakesARollbackUnsafe() {
    record Early(Instant idleAt) {}
    record Before(StateMap<String, Early> logins) {}
    ModelRelease before = saved(TestModel.of(RaftModel.transactional(Before.class)));

    assertThat(before.check(RaftModel.transactional(ByEnd.class)).rollbackProblems())
        .singleElement()
        .asString()
        .contains("add the component in one release, and @Expires in the next");
    assertThat(before.check(RaftModel.transactional(ByIdle.class)).rollbackProblems()).isEmpty();
  }

  @Test
  void soIsAnotherDeadline() {
    UpgradeReport report =
        withLogins(logins(ByIdle.class, ByIdle::logins)).check(logins(ByEnd.class, ByEnd::logins));

    assertThat(report.toString())
        .contains("by endsAt instead of idleAt, which deletes 1 of the 3 recorded rows at once");
    assertThat(report.rollbackProblems()).singleElement().asString().contains("whose idleAt has");
    report.accept("expiry of logins").assertSafe();
  }

  @Test
  void theEndOfAnExpiryMakesARollbackUnsafeAndANewMapMayHaveOne() {
    UpgradeReport report =
        withLogins(logins(ByIdle.class, ByIdle::logins))
            .check(logins(WithNewMap.class, WithNewMap::logins));

    assertThat(report.upgradeProblems()).isEmpty();
    assertThat(report.rollbackProblems()).singleElement().asString().contains("whose idleAt has");
    assertThat(report.accept("expiry of logins").assertSafe().changes())
        .contains("logins no longer expires by idleAt");
  }

  @Test
  void aTaskIsRemovedOnlyAfterAReleaseThatNoLongerEnqueuesIt() {
    TestModel<Last> enqueuing = TestModel.of(touching(new Mail("ada")).task("mail", Mail.class));
    enqueuing.apply(new Touch());
    enqueuing.runTasks(Mail.class, task -> Future.succeededFuture());
    TestModel<Last> draining = TestModel.of(touching(null).task("mail", Mail.class));
    assertThat(saved(draining).check(touching(null)).toString())
        .contains("could not establish whether the recorded release enqueues it");
    draining.apply(new Touch());

    assertThat(saved(enqueuing).check(touching(null)).upgradeProblems())
        .singleElement()
        .asString()
        .contains("does not enqueue it", "[pending task 'mail']");
    assertThat(saved(draining).check(touching(null)).assertSafe().changes())
        .containsExactly("task 'mail' is removed");
  }

  @Test
  void aNewComponentOfATaskIsAProblemEvenIfNoneIsPending() {
    record CopiedMail(String to, String copy) {}
    TestModel<Last> model = TestModel.of(touching(new Mail("ada")).task("mail", Mail.class));
    model.apply(new Touch());
    model.runTasks(Mail.class, task -> Future.succeededFuture());

    UpgradeReport report =
        saved(model).check(touching(new CopiedMail("ada", "bob")).task("mail", CopiedMail.class));

    assertThat(report.rollbackProblems()).singleElement().asString().contains("fails a task");
    assertThat(report.upgradeProblems()).hasSize(1);
    report.accept("task 'mail'.copy").assertSafe();
  }

  @Test
  void theNextReleaseMustDecodeAPendingTask() {
    TestModel<Last> model = TestModel.of(touching(new Mail("ada")).task("mail", Mail.class));
    model.apply(new Touch());

    assertThat(saved(model).check(touching(null).task("mail", StrictMail.class)).upgradeProblems())
        .singleElement()
        .asString()
        .contains("cannot be decoded", "[pending task 'mail']");
  }
}
