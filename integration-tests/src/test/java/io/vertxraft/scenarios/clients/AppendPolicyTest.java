package io.vertxraft.scenarios.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.OverflowPolicy;
import io.vertxraft.RaftEventType;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftSession;
import io.vertxraft.SessionOptions;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.StateMachine;
import io.vertxraft.scenarios.ApplicationGroup;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Read-only mode, and a session table that refuses instead of evicting. */
class AppendPolicyTest {
  private static final Buffer ONE = Buffer.buffer("1");

  private static final class Counter implements StateMachine {
    private long count;

    @Override
    public Future<List<Buffer>> apply(List<Command> batch) {
      return Future.succeededFuture(
          batch.stream().map(command -> Buffer.buffer("" + ++count)).toList());
    }

    @Override
    public Future<Buffer> query(Buffer query) {
      return Future.succeededFuture(Buffer.buffer("" + count));
    }

    @Override
    public Future<Void> saveSnapshot(SnapshotWriter writer) {
      return writer.write(Buffer.buffer().appendLong(count));
    }

    @Override
    public Future<Void> loadSnapshot(SnapshotReader reader) {
      return reader.load(bytes -> count = bytes.getLong(0));
    }
  }

  private final ApplicationGroup group = new ApplicationGroup();

  private void assertRejected(Future<?> call, Rejected.Reason reason) {
    assertThat(group.failure(call))
        .isInstanceOfSatisfying(
            Rejected.class, rejected -> assertThat(rejected.reason()).isEqualTo(reason));
  }

  @Test
  void readOnlyModeRejectsEveryKindOfWriteAndServesReads() {
    group.startAll(id -> new Counter());
    group.apply("n1", "1");
    group.await(group.node("n2").setReadOnly(true));
    RaftSession session = group.await(group.node("n3").session());
    assertRejected(group.node("n1").apply(ONE), Rejected.Reason.READ_ONLY);
    assertRejected(group.node("n2").applyAll(List.of(ONE, ONE)), Rejected.Reason.READ_ONLY);
    assertRejected(session.apply(ONE), Rejected.Reason.READ_ONLY);
    assertThat(group.states()).containsOnly("1");
    assertThat(group.status("n3").isReadOnly()).isTrue();

    group.await(group.node("n3").setReadOnly(false));
    assertThat(group.await(session.apply(ONE))).hasToString("2");
    assertThat(group.status("n1").isReadOnly()).isFalse();
  }

  @Test
  void aSwitchIsOneEventOfTheMemberThatWasAskedEvenAfterARestart() {
    group.startAll(id -> new Counter());
    group.await(group.node("n2").setReadOnly(true));
    group.await(group.node("n2").setReadOnly(false));
    group.run(10_000);
    group.restart("n2", new Counter());

    assertThat(group.await(group.node("n2").history()))
        .filteredOn(event -> event.getType() == RaftEventType.READ_ONLY_CHANGED)
        .extracting(event -> event.getNodeId() + " " + event.getDetails().getBoolean("readOnly"))
        .containsExactly("n2 true", "n2 false");
  }

  @Test
  void theSwitchDividesCommandsThatAreSubmittedTogether() {
    group.startAll(id -> new Counter());
    Future<Buffer> before = group.node("n1").apply(ONE);
    group.node("n1").setReadOnly(true);
    Future<Buffer> after = group.node("n1").apply(ONE);
    assertThat(group.await(before)).hasToString("1");
    assertRejected(after, Rejected.Reason.READ_ONLY);
  }

  @Test
  void theRetryOfAnAppliedCommandGetsItsReplyInReadOnlyMode() {
    group.startAll(id -> new Counter());
    long session = group.await(group.node("n1").session()).id();
    ClientRequest request = ClientRequest.commands(false, session, 1, 0, 1_000, ONE);
    group.await(group.node("n1").serve(request));
    group.await(group.node("n1").setReadOnly(true));
    ClientReply again = group.await(group.node("n1").serve(request));
    assertThat(again.body()).hasToString("1");
  }

  /**
   * The new leader gets commands from the moment of its election, before it has applied the switch.
   */
  @Test
  void aNewLeaderHonoursASwitchThatItHasNotAppliedYet() {
    group.startAll(id -> new Counter());
    group.await(group.node("n1").setReadOnly(true));
    group.crash("n1");
    assertNoCommandIsAccepted(List.of("n2", "n3"));
  }

  @Test
  void theModeSurvivesARestartOfTheGroupWithOrWithoutASnapshot() {
    group.startAll(id -> new Counter());
    group.await(group.node("n1").setReadOnly(true));
    ApplicationGroup.IDS.forEach(id -> group.start(id, new Counter()));
    assertNoCommandIsAccepted(ApplicationGroup.IDS);

    group.run(1_000);
    ApplicationGroup.IDS.forEach(id -> group.await(group.node(id).snapshot()));
    ApplicationGroup.IDS.forEach(id -> group.start(id, new Counter()));
    assertNoCommandIsAccepted(ApplicationGroup.IDS);
  }

  private void assertNoCommandIsAccepted(List<String> ids) {
    group.until(() -> ids.stream().anyMatch(this::leads));
    String leader = ids.stream().filter(this::leads).findFirst().orElseThrow();
    assertThat(group.node(leader).core().isReady()).isFalse();
    assertRejected(group.node(leader).apply(ONE), Rejected.Reason.READ_ONLY);
  }

  private boolean leads(String id) {
    return group.node(id).core() != null && group.node(id).core().isLeader();
  }

  @Test
  void theModeCanBeSwitchedWhileAMemberIsDown() {
    group.startAll(id -> new Counter());
    group.crash("n1");
    group.until(() -> group.leader() != null);
    group.await(group.node(group.leader()).setReadOnly(true));
    assertRejected(group.node(group.leader()).apply(ONE), Rejected.Reason.READ_ONLY);
  }

  @Test
  void aFullTableRefusesNewSessionsAndKeepsTheOthers() {
    group.options.getSessions().setCountMax(3);
    group.startAll(id -> new Counter());
    List<Future<RaftSession>> opened = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      opened.add(group.node("n2").session());
    }
    group.until(() -> opened.stream().allMatch(Future::isComplete));
    List<RaftSession> sessions =
        opened.stream().filter(Future::succeeded).map(Future::result).toList();
    assertThat(sessions).hasSize(3);
    group.lead("n3");
    assertRejected(group.node("n1").session(), Rejected.Reason.SESSIONS_FULL);
    sessions.forEach(session -> group.await(session.apply(ONE)));

    group.await(sessions.get(0).close());
    group.await(group.node("n1").session());
  }

  @Test
  void aTableFullOfDeadSessionsEmptiesByItself() {
    group.options.getSessions().setCountMax(1);
    group.startAll(id -> new Counter());
    group.await(group.node("n3").session(new SessionOptions().setKeptMs(4_000)));
    group.crash("n3");
    assertRejected(group.node("n1").session(), Rejected.Reason.SESSIONS_FULL);
    group.run(4_500);
    group.await(group.node("n1").session());
  }

  @Test
  void aTableThatIsFullOnlyForTheCallersMemberEmptiesToo() {
    group.startAll(id -> new Counter());
    group.options.getSessions().setCountMax(1);
    group.restart("n2", new Counter());
    group.await(group.node("n1").session(new SessionOptions().setKeptMs(4_000)));
    group.lead("n3");
    group.crash("n1");
    assertRejected(group.node("n2").session(), Rejected.Reason.SESSIONS_FULL);
    group.run(4_500);
    group.await(group.node("n2").session());
  }

  @Test
  void aDeadSessionCausesNoEntriesWhileTheTableHasRoom() {
    group.startAll(id -> new Counter());
    group.await(group.node("n3").session(new SessionOptions().setKeptMs(4_000)));
    group.crash("n3");
    long index = group.status("n1").getCommitIndex();
    group.run(4_500);
    assertThat(group.status("n1").getCommitIndex()).isEqualTo(index);
  }

  @Test
  void onlyTheLeadersPolicyCountsAndEveryMemberReplaysItsDecision() {
    group.options.getSessions().setCountMax(1).setOverflowPolicy(OverflowPolicy.EVICT);
    group.startAll(id -> new Counter());
    group.options.getSessions().setOverflowPolicy(OverflowPolicy.REJECT);
    group.restart("n2", new Counter());
    RaftSession evicted = group.await(group.node("n3").session());
    RaftSession kept = group.await(group.node("n3").session());

    group.restart("n2", new Counter());
    group.run(1_000);
    group.lead("n2");
    assertRejected(evicted.apply(ONE), Rejected.Reason.SESSION_EXPIRED);
    assertRejected(group.node("n3").session(), Rejected.Reason.SESSIONS_FULL);
    group.await(kept.apply(ONE));
  }
}
