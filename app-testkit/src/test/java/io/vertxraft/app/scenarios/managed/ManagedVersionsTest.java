package io.vertxraft.app.scenarios.managed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonObject;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.StateValue;
import io.vertxraft.app.Write;
import io.vertxraft.app.scenarios.OwnState;
import io.vertxraft.app.scenarios.services.Service;
import io.vertxraft.app.scenarios.services.Workflows;
import io.vertxraft.app.testkit.ModelRelease;
import io.vertxraft.app.testkit.TestModel;
import io.vertxraft.app.testkit.UpgradeReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** Changes of a managed model's classes, as a load and the release check see them. */
class ManagedVersionsTest {
  enum Tier {
    BASIC,
    GOLD
  }

  record Id(String bank, String number) {}

  record Account(long balance, Tier tier) {}

  record Bank(StateMap<Id, Account> accounts) {}

  record Open(String number, long balance) implements Write<Void> {}

  record Close(String number) implements Write<Void> {}

  private static final RaftModel<Bank> BANK =
      RaftModel.managed(Bank.class)
          .writeVoid(
              "open",
              Open.class,
              (bank, open, ctx) ->
                  bank.accounts().put(id(open.number()), new Account(open.balance(), Tier.GOLD)));

  private static Id id(String number) {
    return new Id("north", number);
  }

  private static <S> TestModel<S> filled(RaftModel<S> model) {
    TestModel<S> test = TestModel.of(model);
    test.apply(new Open("1", 0));
    test.apply(new Open("2", 1L << 40));
    return test;
  }

  private static void assertMisfit(Class<?> type, String problem) {
    assertThatThrownBy(() -> filled(BANK).upgradeTo(RaftModel.managed(type)))
        .hasMessageContainingAll("does not fit", problem, "convert the state with after");
  }

  record Filled(long balance, Tier tier, List<String> tags) {
    Filled {
      tags = tags == null ? List.of() : tags;
    }
  }

  @Test
  void aLoadThatDoesNotFitFails() {
    enum Fewer {
      BASIC
    }
    record NoGold(long balance, Fewer tier) {}
    record Narrow(int balance, Tier tier) {}
    record Boxed(Long balance, Tier tier) {}
    record Renamed(long amount, Tier tier) {}
    record Swapped(String number, String bank) {}
    record A(StateMap<Id, NoGold> accounts) {}
    record B(StateMap<Id, Narrow> accounts) {}
    record C(StateMap<Id, Boxed> accounts) {}
    record D(StateMap<Id, Renamed> accounts) {}
    record F(StateMap<Swapped, Account> accounts) {}
    record G(StateMap<Id, Account> others) {}
    record H(StateValue<Account> accounts) {}

    assertMisfit(A.class, "the row accounts[north, 1]: Fewer has no constant GOLD");
    assertMisfit(B.class, "the row accounts[north, 2]");
    assertMisfit(C.class, ".accounts[*].balance has changed from long to Long");
    assertMisfit(D.class, "Renamed has no component balance");
    assertMisfit(F.class, "from (bank, number) to (number, bank)");
    assertMisfit(G.class, "no component accounts for its 2 rows");
    assertMisfit(H.class, "from StateMap to StateValue");
  }

  @Test
  void aRowThatWouldNowBeWrittenDifferentlyIsLoadedAndKeepsItsBytes() {
    record WithTags(StateMap<Id, Filled> accounts) {}

    TestModel<WithTags> upgraded = filled(BANK).upgradeTo(RaftModel.managed(WithTags.class));

    assertThat(upgraded.state().accounts().get(id("1")).tags()).isEmpty();
    // The first classes would refuse a row with tags.
    assertThat(upgraded.upgradeTo(BANK).state().accounts().size()).isEqualTo(2);
  }

  @Test
  void theComponentsOfASetsElementsMayBeReordered() {
    record Line(String sku, long count) {}
    record Swapped(long count, String sku) {}
    record Before(StateValue<Set<Line>> lines) {}
    record After(StateValue<Set<Swapped>> lines) {}
    TestModel<Before> test =
        TestModel.of(
            RaftModel.managed(Before.class)
                .writeVoid(
                    "open",
                    Open.class,
                    (s, open, ctx) -> s.lines().set(Set.of(new Line("a", 2), new Line("b", 1)))));
    test.apply(new Open("1", 0));

    assertThat(test.upgradeTo(RaftModel.managed(After.class)).state().lines().get())
        .containsExactly(new Swapped(1, "b"), new Swapped(2, "a"));
  }

  record Noted(long balance, Tier tier, String note) {}

  record NotedBank(StateMap<Id, Noted> accounts, StateValue<Long> opened) {}

  /** Sets the new component once the group has a version. */
  private static RaftModel<NotedBank> noted(int from) {
    return RaftModel.managed(NotedBank.class)
        .writeVoid(
            "open",
            Open.class,
            (bank, open, ctx) ->
                bank.accounts()
                    .put(
                        id(open.number()),
                        new Noted(
                            open.balance(), Tier.GOLD, ctx.version() >= from ? "new" : null)));
  }

  @Test
  void theReleaseCheckAcceptsANewComponentThatIsSetOnlyAfterTheSwitch() {
    ModelRelease release = filled(BANK).release();

    assertThat(release.check(BANK).assertSafe().changes()).isEmpty();
    assertThat(release.check(noted(1).version(1)).assertSafe().changes())
        .contains("state gains .accounts[*].note", "state gains .opened");
    assertThat(release.check(noted(1)).toString()).contains("raise the version");
    UpgradeReport early = release.check(noted(0).version(1));
    assertThat(early.isRollbackSafe()).isFalse();
    assertThat(early.toString()).contains("make the change depend on ctx.version()");
    assertThat(filled(noted(1).version(1)).release().check(BANK.version(2)).toString())
        .contains("state loses .accounts[*].note", "convert the state with after");
  }

  static final class Old {
    final Map<String, Long> balances = new HashMap<>();
  }

  private static final RaftModel<Old> OLD =
      OwnState.model(Old.class, Old::new)
          .writeVoid(
              "open",
              Open.class,
              (old, open, ctx) -> old.balances.put(open.number(), open.balance()));

  private static final BiConsumer<Old, Bank> CONVERT =
      (old, bank) ->
          old.balances.forEach((key, sum) -> bank.accounts().put(id(key), new Account(sum, null)));

  @Test
  void conversionsFormAChainAndANewWriteWaitsForItsModel() {
    RaftModel<NotedBank> third =
        noted(0)
            .writeVoid("close", Close.class, (s, close, ctx) -> s.accounts().remove(id("1")))
            .version(2)
            .after(
                BANK.version(1).after(OLD, CONVERT),
                (bank, next) ->
                    bank.accounts()
                        .forEach(
                            (id, old) ->
                                next.accounts().put(id, new Noted(old.balance(), null, ""))))
            .version(3);
    filled(OLD).release().check(third).assertSafe();
    TestModel<NotedBank> test = filled(OLD).upgradeTo(third).version(1);

    assertThatThrownBy(() -> test.apply(new Close("1"))).hasMessageContaining("needs version 2");
    test.apply(new Open("3", 3));
    test.restart().version(2).apply(new Close("1"));

    assertThat(test.restart().state().accounts().values().map(Noted::balance))
        .containsExactly(1L << 40, 3L);
    assertThat(filled(OLD).upgradeTo(third).state().accounts().size()).isEqualTo(2);
  }

  @Test
  void aFaultyConversionIsFoundBeforeTheSwitch() {
    RaftModel<Bank> throwing =
        BANK.version(1).after(OLD, (old, bank) -> bank.accounts().put(id(null), null));

    assertThatThrownBy(() -> filled(OLD).upgradeTo(throwing))
        .hasMessageContainingAll("cannot be loaded", "the conversion to version 1 threw");
    assertThat(filled(OLD).release().check(throwing).isUpgradeSafe()).isFalse();
    assertThat(filled(OLD).release().check(BANK.version(1)).toString())
        .contains("convert the state with after");
    assertThatThrownBy(() -> filled(OLD).upgradeTo(BANK.version(1)))
        .hasMessageContaining("pass the earlier model to after");
  }

  @Test
  void theReleaseCheckFindsAConversionThatLosesOrInventsData() {
    Service workflows = new Workflows();
    TestModel<?> recording = TestModel.of(workflows.reference());
    Random random = new Random(1);
    for (int i = 0; i < 60; i++) {
      Write<?> write = workflows.write(random::nextInt);
      ManagedServicesTest.outcome(recording, write);
    }
    RaftModel<?> forgetful =
        workflows.managed().version(1).after(workflows.reference(), (old, s) -> {});
    RaftModel<Bank> inventive =
        BANK.version(1)
            .after(
                BANK,
                (old, bank) -> bank.accounts().put(id("1"), new Account(random.nextLong(), null)));

    assertThat(recording.release().check(forgetful).toString())
        .contains("the conversion leaves runs empty", "another reply or other events after");
    assertThat(filled(BANK).release().check(inventive).toString())
        .contains("two runs of the conversion differ in accounts");
    assertThat(
            filled(BANK.version(1).after(OLD, CONVERT))
                .release()
                .check(BANK.version(2).after(OLD, CONVERT))
                .toString())
        .contains("leave the version before after as it was");
  }

  @Test
  void aRehearsalMayDrainTheOldState() {
    RaftModel<Bank> draining =
        BANK.version(1).after(OLD, CONVERT.andThen((old, bank) -> old.balances.clear()));

    assertThat(filled(OLD).upgradeTo(draining).state().accounts().size()).isEqualTo(2);
  }

  @Test
  void aSuccessorNeedsAHigherVersionAndEveryWrite() {
    assertThatThrownBy(() -> BANK.after(OLD, CONVERT))
        .hasMessageContaining("first call version(1)");
    assertThatThrownBy(
            () -> TestModel.of(RaftModel.managed(Bank.class).version(1).after(OLD, CONVERT)))
        .hasMessageContaining("the earlier model has write 'open'");
    assertThatThrownBy(
            () -> TestModel.of(BANK.version(1).after(OLD.onSessionEnd((old, ctx) -> {}), CONVERT)))
        .hasMessageContaining("call onSessionEnd on this model too");
  }

  /** The file holds the snapshot files and checksums of the first format. Never record it again. */
  @Test
  void theGoldenSnapshotLoadsAndHasTheSameChecksums() throws IOException {
    Path golden = Path.of("src/test/resources/managed-workflows.json");
    ModelRelease release = ModelRelease.load(golden);

    assertThat(release.check(new Workflows().managed()).assertSafe().changes()).isEmpty();
    assertThat(new JsonObject(Files.readString(golden)).getJsonObject("checksums")).isNotEmpty();
  }
}
