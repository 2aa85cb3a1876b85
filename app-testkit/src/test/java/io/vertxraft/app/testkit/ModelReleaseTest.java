package io.vertxraft.app.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongFunction;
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

  static class Counting {
    final Map<String, Long> held = new TreeMap<>();
    long deposits;
  }

  static class Renamed {
    final Map<String, Long> balances = new TreeMap<>();
  }

  @TempDir Path directory;
  private ModelRelease release;

  private static Receipt deposit(Map<String, Long> balances, Deposit deposit, WriteContext ctx) {
    balances.merge(deposit.account(), deposit.amount(), Long::sum);
    return new Receipt(ctx.revision());
  }

  private static RaftModel<Bank> bank(Consumer<WriteContext> extra) {
    return RaftModel.json(Bank.class, Bank::new)
        .event("deposited", Deposited.class)
        .write(
            "deposit",
            Deposit.class,
            (bank, deposit, ctx) -> {
              extra.accept(ctx);
              return deposit(bank.held, deposit, ctx);
            });
  }

  private static RaftModel<Counting> counting(int fromVersion) {
    return RaftModel.json(Counting.class, Counting::new)
        .event("deposited", Deposited.class)
        .write(
            "deposit",
            Deposit.class,
            (bank, deposit, ctx) -> {
              bank.deposits += ctx.version() >= fromVersion ? 1 : 0;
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
  void anAddedFieldNeedsAVersionAndAHandlerThatWaitsForIt() {
    assertThat(release.check(counting(1).version(1)).assertSafe().changes())
        .containsExactly("the version changes from 0 to 1", "state gains .deposits");
    assertThat(release.check(counting(1)).toString()).contains("raise the version");
    assertThatThrownBy(release.check(counting(0).version(1))::assertSafe)
        .hasMessageContainingAll("differ in Counting.deposits", "A rollback is not safe");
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
    RaftModel<Bank> without = RaftModel.json(Bank.class, Bank::new).version(1);

    assertThat(release.check(without).toString())
        .contains("write 'deposit' is removed", "cannot be replayed", "no write 'deposit'");
    assertThat(
            release.check(without.write("deposit", WithFee.class, (s, w, ctx) -> null)).toString())
        .contains("write 'deposit' gains .fee, but");
  }

  @Test
  void aReplyMayGainAField() {
    record Detailed(long id, long balance) {}
    record Same(String account, long amount) implements Write<Detailed> {}
    RaftModel<Bank> next =
        RaftModel.json(Bank.class, Bank::new)
            .version(1)
            .write(
                "deposit",
                Same.class,
                (s, w, ctx) ->
                    new Detailed(ctx.revision(), s.held.merge(w.account(), w.amount(), Long::sum)));

    assertThat(release.check(next).assertSafe().changes())
        .contains("the reply of write 'deposit' gains .balance");
  }

  @Test
  void aRenamedFieldNeedsAMigration() {
    RaftModel<Renamed> next =
        RaftModel.json(Renamed.class, Renamed::new)
            .version(1)
            .write("deposit", Deposit.class, (s, w, ctx) -> deposit(s.balances, w, ctx));

    assertThat(release.check(next).toString())
        .contains("state loses .held", "no property 'held'", "A rollback is not safe");
    release
        .check(next.migrate((from, json) -> json.put("balances", json.remove("held"))))
        .assertSafe();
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
