package io.vertxraft.app.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteContext;
import io.vertxraft.app.impl.format.JsonState;
import io.vertxraft.app.scenarios.OwnState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A recorded release says whether the next one can be rolled out and back. */
class ModelReleaseTest {
  record Deposit(String account, long amount) implements Write<Receipt> {}

  record Receipt(long id) {}

  record Close(String account) implements Write<Void> {}

  record Deposited(String account) {}

  static class Bank {
    final Map<String, Long> held = new TreeMap<>();
  }

  @TempDir Path directory;
  private ModelRelease release;

  private static Receipt deposit(Map<String, Long> balances, Deposit deposit, WriteContext ctx) {
    balances.merge(deposit.account(), deposit.amount(), Long::sum);
    return new Receipt(ctx.revision());
  }

  private static RaftModel<Bank> bank(Consumer<WriteContext> extra) {
    return OwnState.model(Bank.class, Bank::new)
        .event("deposited", Deposited.class)
        .write(
            "deposit",
            Deposit.class,
            (bank, deposit, ctx) -> {
              extra.accept(ctx);
              return deposit(bank.held, deposit, ctx);
            });
  }

  @BeforeEach
  void record() {
    TestModel<Bank> bank = TestModel.of(bank(ctx -> {}));
    bank.apply(new Deposit("köln", 5));
    bank.advance(Duration.ofSeconds(1)).endSession(1);
    bank.release().save(directory.resolve("releases/bank-0.json"));
    release = ModelRelease.load(directory.resolve("releases/bank-0.json"));
  }

  @Test
  void theSameModelHasNoChanges() {
    assertThat(release.check(bank(ctx -> {})).assertSafe().changes()).isEmpty();
  }

  @Test
  void anAddedEventNeedsABranchOnTheVersion() {
    UpgradeReport report = release.check(bank(ctx -> ctx.emit(new Deposited("x"))).version(1));

    assertThat(report.upgradeProblems())
        .singleElement()
        .asString()
        .contains("write 'deposit' at log index 1", "other events");
  }

  @Test
  void aPendingTimerMustHoldTheSameWrite() {
    LongFunction<RaftModel<Bank>> paying =
        amount -> bank(ctx -> ctx.schedule(Duration.ofDays(30), new Deposit("bonus", amount)));
    TestModel<Bank> bank = TestModel.of(paying.apply(100));
    bank.apply(new Deposit("ada", 5));

    bank.release().check(paying.apply(100)).assertSafe();
    assertThat(bank.release().check(paying.apply(200)).toString()).contains("the pending timers");
  }

  @Test
  void queriesAndRepliesMustKeepTheirProperties() {
    record ById(String id) implements Query<Receipt> {}
    record ByKey(String key) implements Query<Receipt> {}
    record Narrow(int id) {}
    record ByIdNarrow(String id) implements Query<Narrow> {}
    RaftModel<Bank> base = bank(ctx -> {});
    ModelRelease before = TestModel.of(base.query("find", ById.class, (s, q) -> null)).release();

    assertThat(before.check(base.version(1).query("find", ByKey.class, (s, q) -> null)).toString())
        .contains("query 'find' loses .id, but callers");
    assertThat(
            before
                .check(base.version(1).query("find", ByIdNarrow.class, (s, q) -> null))
                .toString())
        .contains("from long to int, which readers");
  }

  @Test
  void aModelWithItsOwnSnapshotsAndNoChecksumIsComparedByItsFiles() {
    LongFunction<RaftModel<long[]>> counter =
        step ->
            RaftModel.of(() -> new long[1])
                .snapshots(
                    (count, writer) -> writer.write(Buffer.buffer().appendLong(count[0])),
                    reader -> reader.read().map(bytes -> new long[] {bytes.getLong(0)}))
                .writeVoid("close", Close.class, (count, close, ctx) -> count[0] += step);
    TestModel<long[]> model = TestModel.of(counter.apply(1));
    model.apply(new Close("ada"));

    model.release().check(counter.apply(1)).assertSafe();
    assertThat(model.release().check(counter.apply(2)).toString()).contains("differ in the state");
  }

  @Test
  void aNewWriteNeedsAVersion() {
    RaftModel<Bank> next =
        bank(ctx -> {}).version(1).writeVoid("close", Close.class, (s, w, ctx) -> {});

    assertThat(release.check(next).toString())
        .contains("write 'close' stops the members", "since(1)");
    assertThat(release.check(next.since(1)).assertSafe().changes())
        .contains("write 'close' is new");
  }

  @Test
  void aWriteMustKeepItsFormAndStayWhileTheLogHoldsIt() {
    record WithFee(String account, long amount, long fee) implements Write<Receipt> {}
    RaftModel<Bank> without = OwnState.model(Bank.class, Bank::new).version(1);

    assertThat(release.check(without).toString())
        .contains("write 'deposit' is removed", "cannot be replayed", "no write 'deposit'");
    assertThat(
            release.check(without.write("deposit", WithFee.class, (s, w, ctx) -> null)).toString())
        .contains("write 'deposit' gains .fee, which stops the members");
  }

  @Test
  void aReplyMayGainAField() {
    record Detailed(long id, long balance) {}
    record Same(String account, long amount) implements Write<Detailed> {}
    RaftModel<Bank> next =
        OwnState.model(Bank.class, Bank::new)
            .version(1)
            .write(
                "deposit",
                Same.class,
                (s, w, ctx) ->
                    new Detailed(ctx.revision(), s.held.merge(w.account(), w.amount(), Long::sum)));

    assertThat(release.check(next).assertSafe().changes())
        .contains("the reply of write 'deposit' gains .balance");
  }

  record Add(String name) implements Write<Void> {}

  private static <S> RaftModel<S> adding(
      Class<S> type, Supplier<S> initial, BiConsumer<S, String> add) {
    return OwnState.model(type, initial)
        .writeVoid("add", Add.class, (s, w, ctx) -> add.accept(s, w.name()));
  }

  private ModelRelease recorded(RaftModel<?> model, Write<?>... writes) {
    TestModel<?> test = TestModel.of(model);
    List.of(writes).forEach(write -> test.apply(write));
    test.release().save(directory.resolve("recorded.json"));
    return ModelRelease.load(directory.resolve("recorded.json"));
  }

  @Test
  void anotherChecksumNeedsAVersionEvenIfTheStateEndsEmpty() {
    LongFunction<RaftModel<Bank>> toggling =
        amount ->
            adding(Bank.class, Bank::new, (s, name) -> s.held.merge(name, amount, (a, b) -> null));
    ModelRelease before = recorded(toggling.apply(1), new Add("ada"), new Add("ada"));

    before.check(toggling.apply(1)).assertSafe();
    assertThat(before.check(toggling.apply(2)).upgradeProblems())
        .singleElement()
        .asString()
        .contains("another checksum after write 'add' at log index 1", "[checksum]");
    before.check(toggling.apply(2).version(1)).assertSafe();
  }

  enum Level {
    @JsonProperty("low")
    LOW,
    HIGH
  }

  enum RenamedLevel {
    @JsonProperty("low")
    MINOR,
    @JsonProperty("HIGH")
    MAJOR
  }

  enum MoreLevels {
    @JsonProperty("low")
    LOW,
    HIGH,
    TOP,
    NONE
  }

  record Rate(String name, Level level) implements Write<Void> {}

  static class Ratings {
    final Map<String, Level> levels = new TreeMap<>();
  }

  private static final RaftModel<Ratings> RATINGS =
      OwnState.model(Ratings.class, Ratings::new)
          .writeVoid("rate", Rate.class, (s, w, ctx) -> s.levels.put(w.name(), w.level()));

  static class RenamedRatings {
    final Map<String, RenamedLevel> levels = new TreeMap<>();
  }

  static class MoreRatings {
    final Map<String, MoreLevels> levels = new TreeMap<>();
  }

  @Test
  void aConstantMayBeRenamedIfItKeepsItsJsonName() {
    record RateRenamed(String name, RenamedLevel level) implements Write<Void> {}
    RaftModel<RenamedRatings> next =
        OwnState.model(RenamedRatings.class, RenamedRatings::new)
            .version(1)
            .writeVoid("rate", RateRenamed.class, (s, w, ctx) -> s.levels.put(w.name(), w.level()));

    recorded(RATINGS, new Rate("ada", Level.LOW), new Rate("bob", Level.HIGH))
        .check(next)
        .assertSafe();
  }

  @Test
  void aProblemIsAcceptedByItsNameAndHidesNoOther() {
    record RateMore(String name, MoreLevels level) implements Write<Void> {}
    UpgradeReport report =
        recorded(RATINGS, new Rate("ada", Level.LOW))
            .check(
                OwnState.model(MoreRatings.class, MoreRatings::new)
                    .version(1)
                    .writeVoid(
                        "rate", RateMore.class, (s, w, ctx) -> s.levels.put(w.name(), w.level())));

    UpgradeReport rest = report.accept("write 'rate'.level=TOP");

    assertThat(rest.upgradeProblems())
        .singleElement()
        .asString()
        .contains("send it only after", "[write 'rate'.level=NONE]");
    assertThat(rest.accept("write 'rate'.level=NONE").assertSafe().toString())
        .contains("accepted: write 'rate' gains .level=TOP");
    assertThatThrownBy(() -> rest.accept("write 'rate'"))
        .hasMessageContaining("no problem is named [write 'rate']");
  }

  @Test
  void aRefusalMayBeRewordedButKeepsItsKind() {
    BiFunction<String, String, RaftModel<Bank>> refusing =
        (kind, message) ->
            adding(
                Bank.class,
                Bank::new,
                (s, name) -> {
                  throw new CommandRefusedException(kind, message);
                });
    TestModel<Bank> bank = TestModel.of(refusing.apply("closed", "the bank is clsoed"));
    assertThatThrownBy(() -> bank.apply(new Add("ada"))).hasMessage("the bank is clsoed");

    bank.release().check(refusing.apply("closed", "the bank is closed")).assertSafe();
    assertThat(bank.release().check(refusing.apply("shut", "the bank is clsoed")).toString())
        .contains("[reply of write 'add']");
  }

  @Test
  void aReleaseWithAJsonStateIsReportedWithTheSteps() {
    ModelRelease earlier = ModelRelease.load(Path.of("src/test/resources/format-1/release.json"));

    assertThat(earlier.check(RATINGS).upgradeProblems())
        .anyMatch(problem -> problem.contains(JsonState.STEPS));
  }

  @Test
  void aMissingOrForeignFileIsNamed() throws IOException {
    Path other = Files.writeString(directory.resolve("other.json"), "{}");

    assertThatThrownBy(() -> ModelRelease.load(other))
        .hasMessageContainingAll("other.json", "is no release");
    assertThatThrownBy(() -> ModelRelease.load(directory.resolve("none")))
        .hasMessageContaining("record it with");
  }
}
