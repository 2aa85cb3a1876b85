package io.vertxraft.scenarios.upgrades;

import static io.vertxraft.scenarios.ApplicationGroup.IDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.DivergenceAction;
import io.vertxraft.MembershipChange;
import io.vertxraft.RaftException;
import io.vertxraft.ReplicaResult;
import io.vertxraft.ReplicaVerdict;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.StateMachine;
import io.vertxraft.scenarios.ApplicationGroup;
import java.util.List;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Releases that replay their logs differently, or support another format version. */
class ReplayAndFormatTest {
  private final ApplicationGroup group = new ApplicationGroup();

  /** Adds numbers, and replies with the total and the command's format version. */
  private static final class Release implements StateMachine {
    private int version;
    private int formatVersion;
    private long encoding = 1;
    private long factor = 1;
    private Future<Void> gate = Future.succeededFuture();
    private boolean canSave = true;
    private String refusalKind = "NEGATIVE";
    private String refusalMessage = "the number is negative";

    /** The totals whose replies differ from those of the other releases. */
    private LongPredicate changed = any -> false;

    private long total;

    Release version(int newVersion) {
      version = newVersion;
      return this;
    }

    Release format(int newFormat) {
      formatVersion = newFormat;
      return this;
    }

    Release doubling() {
      factor = 2;
      return this;
    }

    @Override
    public Future<List<Buffer>> apply(List<Command> batch) {
      return gate.map(open -> batch.stream().map(this::apply).toList());
    }

    private Buffer apply(Command command) {
      long number = Long.parseLong(command.payload().toString());
      if (number < 0) {
        return new CommandRefusedException(refusalKind, refusalMessage).toReply();
      }
      total += factor * number;
      return Buffer.buffer(
          total + " in format " + command.formatVersion() + (changed.test(total) ? "!" : ""));
    }

    @Override
    public Future<Buffer> query(Buffer query) {
      return Future.succeededFuture(Buffer.buffer(Long.toString(total)));
    }

    @Override
    public int applicationVersion() {
      return version;
    }

    @Override
    public int formatVersion() {
      return formatVersion;
    }

    @Override
    public long replyEncoding(int applicationVersion) {
      return encoding;
    }

    @Override
    public Future<Void> saveSnapshot(SnapshotWriter writer) {
      return canSave
          ? writer.write(Buffer.buffer().appendLong(total))
          : Future.failedFuture("a shared object");
    }

    @Override
    public Future<Void> loadSnapshot(SnapshotReader reader) {
      return reader.read().map(state -> total = state.getLong(0)).mapEmpty();
    }
  }

  private void startWithRecordedReplies(boolean afterSnapshot) {
    group.startAll(id -> new Release());
    group.apply("n1", "5");
    if (afterSnapshot) {
      group.run(500);
      group.await(group.node("n3").snapshot());
    }
    group.apply("n1", "2");
    group.run(25_000);
  }

  private void assertStoppedByReplay(String id) {
    assertThat(group.failure(group.read(id)))
        .hasMessageContainingAll("gives other replies", "run the previous code");
  }

  // --- replays ----------------------------------------------------------------------------------

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aChangedHandlerStopsItsMemberUntilItIsRolledBack(boolean afterSnapshot) {
    startWithRecordedReplies(afterSnapshot);

    for (int start = 0; start < 2; start++) {
      group.restart("n3", new Release().doubling());
      group.run(25_000);
      assertStoppedByReplay("n3");
    }
    assertThat(group.apply("n1", "1")).startsWith("8 ");

    group.restart("n3", new Release());
    assertThat(group.states()).containsOnly("8");
  }

  private void refuse() {
    Future<Buffer> refused = group.node("n1").apply(Buffer.buffer("-1"));
    group.until(refused::isComplete);
  }

  @Test
  void aRewordedRefusalNeitherStopsAReplayNorDiverges() {
    startWithRecordedReplies(false);
    refuse();
    group.run(25_000);
    Release reworded = new Release();
    reworded.refusalMessage = "expected a number from 0";

    group.restart("n3", reworded);

    assertThat(group.states()).containsOnly("7");
    group.await(group.node("n1").checkReplicas());
    refuse();
    assertThat(group.await(group.node("n1").checkReplicas()))
        .extracting(ReplicaResult::getVerdict)
        .containsOnly(ReplicaVerdict.AGREES);
  }

  @Test
  void anotherKindOfRefusalDivergesAndStopsAReplay() {
    startWithRecordedReplies(false);
    Release renamed = new Release();
    renamed.refusalKind = "BELOW_ZERO";
    group.restart("n3", renamed);
    group.await(group.node("n1").checkReplicas());

    refuse();

    assertThat(group.await(group.node("n1").checkReplicas()))
        .extracting(ReplicaResult::getVerdict)
        .containsExactly(ReplicaVerdict.AGREES, ReplicaVerdict.AGREES, ReplicaVerdict.DIVERGED);
    group.run(25_000);
    renamed = new Release();
    renamed.refusalKind = "BELOW_ZERO";
    group.restart("n2", renamed);
    assertStoppedByReplay("n2");
  }

  /** Writes are numbered from 1; a range starts at the last checkpoint that agrees. */
  @ParameterizedTest
  @CsvSource({"1,100,1,1", "16,100,16,16", "50,50,50,50", "99,99,99,99", "50,100,32,64"})
  void aReplayNamesTheFirstWriteThatDiffers(int first, int last, int from, int to) {
    group.options.setReplicaCheckIntervalMs(0);
    group.startAll(id -> new Release());
    group.apply("n1", "0");
    group.run(500);
    group.await(group.node("n3").snapshot());
    long before = group.status("n1").getLastIndex();
    for (int i = 0; i < 100; i++) {
      group.apply("n1", "1");
    }
    group.run(500);
    group.await(group.node("n3").close());
    Release next = new Release();
    next.changed = total -> total >= first && total <= last;

    group.restart("n3", next);

    assertThat(group.failure(group.read("n3")))
        .hasMessageContaining(
            from == to
                ? "differs is at log index " + (before + from) + ")"
                : "between log indexes " + (before + from) + " and " + (before + to) + ")");
  }

  @Test
  void aReplayIsCheckedWhileTheUpgradeAwaitsFinalization() {
    group.startAll(id -> new Release().format(1));
    group.apply("n1", "5");
    group.run(25_000);

    group.restart("n3", new Release().format(2).doubling());

    assertStoppedByReplay("n3");
  }

  @Test
  void aStopRecordsTheLatestReplies() {
    group.startAll(id -> new Release());
    group.apply("n3", "5");
    group.run(500);
    group.await(group.node("n3").close());

    group.restart("n3", new Release().doubling());

    assertStoppedByReplay("n3");
  }

  @Test
  void aSnapshotAfterTheRecordRaisesNoFalseAlarm() {
    startWithRecordedReplies(true);
    group.apply("n3", "1");
    group.run(500);
    group.await(group.node("n3").snapshot());
    group.apply("n3", "1");
    group.run(500);

    group.restart("n3", new Release());

    assertThat(group.states()).containsOnly("9");
  }

  @Test
  void repliesOfAnotherEncodingAreNotCompared() {
    startWithRecordedReplies(false);
    Release next = new Release().doubling();
    next.encoding = 2;

    group.restart("n3", next);

    assertThat(group.await(group.read("n3"))).hasToString("14");
  }

  @Test
  void oneStartThatOnlyRaisesAlarmsAcceptsTheNewReplies() {
    startWithRecordedReplies(false);
    DivergenceAction usual = group.options.getDivergenceAction();

    group.options.setDivergenceAction(DivergenceAction.ALARM);
    IDS.forEach(id -> group.start(id, new Release().doubling()));
    group.run(25_000);
    group.options.setDivergenceAction(usual);
    IDS.forEach(id -> group.restart(id, new Release().doubling()));

    assertThat(group.states()).containsOnly("14");
  }

  @Test
  void theVersionRisesOnlyAfterEveryMemberHasReplayedItsLog() {
    startWithRecordedReplies(false);
    group.restart("n1", new Release().version(1));
    group.restart("n2", new Release().version(1));
    group.lead("n1");
    Promise<Void> replayed = Promise.promise();
    Release slow = new Release().version(1);
    slow.gate = replayed.future();

    group.restart("n3", slow);
    assertThat(group.status("n1").getEffectiveApplicationVersion()).isZero();

    replayed.complete();
    group.run(5_000);
    assertThat(group.status("n1").getEffectiveApplicationVersion()).isOne();
  }

  @Test
  void aMemberThatItsReplayHasStoppedKeepsARollbackPossible() {
    startWithRecordedReplies(false);
    group.restart("n1", new Release().version(1));
    group.restart("n2", new Release().version(1));

    group.restart("n3", new Release().version(1).doubling());
    group.run(25_000);

    assertThat(group.status("n1").getEffectiveApplicationVersion()).isZero();
  }

  // --- format versions --------------------------------------------------------------------------

  @Test
  void aNewGroupAppliesItsFirstCommandInItsNewestFormat() {
    IDS.forEach(id -> group.start(id, new Release().format(1)));
    group.until(() -> group.leader() != null);

    assertThat(group.apply(group.leader(), "5")).isEqualTo("5 in format 1");
  }

  private void upgradeAll(int formatVersion) {
    IDS.forEach(id -> group.restart(id, new Release().format(formatVersion)));
    group.lead("n1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n3"})
  void anExistingGroupSwitchesOnlyWhenItsUpgradeIsFinalized(String through) {
    startWithRecordedReplies(false);
    upgradeAll(2);
    group.run(60_000);
    assertThat(group.apply("n1", "1")).isEqualTo("8 in format 0");
    assertThat(group.status(through).toJson().getBoolean("finalizationPending")).isTrue();
    assertThat(group.status(through).getAlarms()).isEmpty();

    assertThat(group.await(group.node(through).finalizeUpgrade())).isEqualTo(2);

    assertThat(group.apply("n3", "1")).isEqualTo("9 in format 2");
    long lastIndex = group.status("n1").getLastIndex();
    assertThat(group.await(group.node(through).finalizeUpgrade())).isEqualTo(2);
    assertThat(group.status("n1").getLastIndex()).isEqualTo(lastIndex);
    group.restart("n3", new Release().format(2));
    assertThat(group.states()).containsOnly("9");
    assertThat(group.status(through).isFinalizationPending()).isFalse();
    assertThat(group.status("n1").getEffectiveApplicationVersion()).isZero();
  }

  @Test
  void aGroupWhoseCommandsAreAllInSnapshotsIsNotNew() {
    startWithRecordedReplies(false);
    IDS.forEach(id -> group.await(group.node(id).snapshot()));

    upgradeAll(1);

    assertThat(group.apply("n1", "1")).isEqualTo("8 in format 0");
  }

  @Test
  void aGroupWithAFormatIsNotNewEvenWithoutCommands() {
    group.startAll(id -> new Release().format(1));

    upgradeAll(2);

    assertThat(group.apply("n1", "1")).isEqualTo("1 in format 1");
  }

  @Test
  void theApplicationVersionRisesWithoutTheFormat() {
    startWithRecordedReplies(false);

    IDS.forEach(id -> group.restart(id, new Release().format(1).version(1)));

    assertThat(group.apply("n1", "1")).isEqualTo("8 in format 0");
    assertThat(group.status("n1").getEffectiveApplicationVersion()).isOne();
  }

  @Test
  void theOptionFinalizesWithTheLastUpgrade() {
    startWithRecordedReplies(false);
    group.options.setAutoFinalizeUpgrade(true);
    group.restart("n1", new Release().format(1));
    group.restart("n2", new Release().format(1));
    assertThat(group.apply("n1", "1")).isEqualTo("8 in format 0");

    group.restart("n3", new Release().format(1));

    assertThat(group.apply("n3", "1")).isEqualTo("9 in format 1");
  }

  @Test
  void aRejectedFinalizationNamesTheMembersAndHasNoLaterEffect() {
    startWithRecordedReplies(false);
    group.restart("n2", new Release().format(1));
    group.restart("n3", new Release().format(1));
    group.lead("n1");
    group.crash("n3");

    assertThat(group.failure(group.node("n2").finalizeUpgrade()))
        .hasMessageContaining("0 to 1 (n1 supports only version 0, n3 does not answer)");

    upgradeAll(1);
    assertThat(group.apply("n1", "1")).isEqualTo("8 in format 0");
  }

  @Test
  void aMemberThatHasJustStoppedOrStillReplaysPreventsTheFinalization() {
    startWithRecordedReplies(false);
    upgradeAll(1);
    group.crash("n3");
    assertThat(group.failure(group.node("n1").finalizeUpgrade()))
        .hasMessageContaining("(n3 does not answer)");

    Release slow = new Release().format(1);
    slow.gate = Promise.<Void>promise().future();
    group.restart("n3", slow);

    assertThat(group.failure(group.node("n1").finalizeUpgrade()))
        .hasMessageContaining("(n3 has not replayed its log yet)");
  }

  @Test
  void aFinalizationNeedsNoSnapshot() {
    startWithRecordedReplies(false);
    for (String id : IDS) {
      Release refusing = new Release().format(1);
      refusing.canSave = false;
      group.restart(id, refusing);
    }

    assertThat(group.await(group.node("n1").finalizeUpgrade())).isOne();
  }

  @Test
  void aFinalizationEndsWhenItsMemberIsClosed() {
    startWithRecordedReplies(false);
    upgradeAll(1);
    group.crash("n3");
    Future<Integer> finalized = group.node("n1").finalizeUpgrade();

    group.node("n1").close();

    assertThat(group.failure(finalized)).isInstanceOf(RaftException.Rejected.class);
  }

  @Test
  void theRepliesOfAnOlderFormatAreNotCompared() {
    group.startAll(id -> new Release().format(id.equals("n3") ? 1 : 0));
    group.apply("n1", "5");
    group.run(25_000);

    group.restart("n3", new Release().format(1).doubling());

    assertThat(group.await(group.read("n3"))).hasToString("10");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aReleaseWithoutTheGroupsFormatNeitherServesNorJoins(boolean afterSnapshot) {
    group.startAll(id -> new Release().format(1));
    group.apply("n3", "5");
    group.run(500);
    if (afterSnapshot) {
      group.await(group.node("n3").snapshot());
    }

    group.restart("n3", new Release());
    assertThat(group.failure(group.read("n3"))).hasMessageContaining("uses format version 1");

    group.restart("n3", new Release().format(1));
    assertThat(group.apply("n3", "1")).isEqualTo("6 in format 1");
    group.start("n4", new Release());
    MembershipChange add = new MembershipChange().add(ApplicationGroup.member("n4"));
    assertThat(group.failure(group.node("n1").changeMembership(add)))
        .hasMessageContaining("upgrade it first");
  }
}
