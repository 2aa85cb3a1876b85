package io.vertxraft.app.scenarios.services;

import static io.vertxraft.app.scenarios.services.Member.START;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.app.Expires;
import io.vertxraft.app.Idempotent;
import io.vertxraft.app.Index;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateIndex;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.StateValue;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.EventQuery;
import io.vertxraft.app.impl.model.OperatorCalls;
import io.vertxraft.app.impl.service.Expiry;
import io.vertxraft.app.testkit.TestModel;
import io.vertxraft.impl.state.EvaluatingState.Moment;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which rows a leader removes, given the time that a quorum's clocks have passed. */
class ExpiryTest {
  record Session(String user, Instant expiresAt) {}

  record Lease(Optional<OffsetDateTime> until) {}

  record State(
      @Index(of = "sessions", by = "user") StateIndex<Long, Session> byUser,
      @Expires(by = "expiresAt") StateMap<Long, Session> sessions,
      @Expires(by = "until") StateMap<String, Lease> leases) {}

  record Open(long first, int count, String user, Instant expiresAt) implements Write<Void> {
    Open(long id, Instant expiresAt) {
      this(id, 1, "ada", expiresAt);
    }
  }

  record Take(String name, Lease lease) implements Write<Void> {}

  record Now() implements Write<Instant> {}

  private static final RaftModel<State> MODEL =
      RaftModel.transactional(State.class)
          .writeVoid("open", Open.class, (s, w, ctx) -> open(s.sessions(), w))
          .writeVoid("take", Take.class, (s, w, ctx) -> s.leases().put(w.name(), w.lease()))
          .write("now", Now.class, (s, w, ctx) -> ctx.now());

  private final Member<State> leader = new Member<>(MODEL);

  private static void open(StateMap<Long, Session> sessions, Open open) {
    for (int i = 0; i < open.count(); i++) {
      sessions.put(open.first() + i, new Session(open.user(), open.expiresAt()));
    }
  }

  private static void pass(Member<?> member, Instant time) {
    member.passedWallMs = time.toEpochMilli();
    member.runDue();
  }

  private List<Long> remainingAt(Instant time) {
    pass(leader, time);
    return leader.state().sessions().keys().toList();
  }

  @Test
  void aRowGoesAtItsDeadlineAndNotAFractionEarlier() {
    leader.apply(new Open(1, START));
    leader.apply(new Open(2, START.plusNanos(1)));
    leader.apply(new Open(3, null));
    leader.apply(new Open(4, Instant.MAX));
    leader.apply(new Open(5, Instant.MIN));

    assertThat(remainingAt(START.minusMillis(1))).containsExactly(1L, 2L, 3L, 4L);
    assertThat(remainingAt(START)).containsExactly(2L, 3L, 4L);
    assertThat(leader.machine.evaluation().nextDeadlineMs()).isEqualTo(START.toEpochMilli() + 1);
    assertThat(remainingAt(START.plusMillis(1))).containsExactly(3L, 4L);
    assertThat(leader.machine.evaluation().nextDeadlineMs()).isEqualTo(Long.MAX_VALUE);
    assertThat(leader.state().byUser().keys()).containsExactly(3L, 4L);
  }

  @Test
  void theLeadersOwnClockRemovesNothing() {
    leader.apply(new Open(1, START));
    leader.advanceTo(86_400_000);

    assertThat(leader.apply(new Now())).isEqualTo(START.plusSeconds(86_400));
    assertThat(leader.state().sessions().size()).isOne();
  }

  @Test
  void aRenewalThatIsNotCommittedYetKeepsTheRow() {
    leader.apply(new Open(1, START));
    Buffer renewal = leader.evaluate(leader.encode(new Open(1, null)));
    leader.passedWallMs = START.toEpochMilli();

    assertThat(leader.machine.evaluation().evaluateBackground(leader.moment())).isNull();
    leader.commit(renewal);
    assertThat(remainingAt(START)).containsExactly(1L);
  }

  @Test
  void eachMapExpiresByTheInstantOfItsOwnComponent() {
    leader.apply(new Open(1, START.plusSeconds(2)));
    leader.apply(new Take("a", new Lease(Optional.of(START.atOffset(ZoneOffset.ofHours(9))))));
    leader.apply(new Take("b", new Lease(Optional.empty())));

    assertThat(remainingAt(START)).containsExactly(1L);
    assertThat(leader.state().leases().keys()).containsExactly("b");
  }

  @Test
  void aMomentRemovesFewRowsAndFewerIfTheyAreLarge() {
    leader.apply(new Open(0, 10, "x".repeat(50_000), START));
    leader.apply(new Open(10, 1_000, "ada", START.plusMillis(1)));

    assertThat(remainingAt(START)).hasSize(1_008);
    while (leader.machine.evaluation().nextDeadlineMs() == START.toEpochMilli()) {
      leader.runDue();
    }
    assertThat(remainingAt(START.plusMillis(1))).hasSizeBetween(900, 999);
  }

  @Test
  void removalsKeepUpWithWritesThatAddManyRows() {
    pass(leader, START);
    for (int i = 0; i < 5; i++) {
      Moment at = leader.continueDue();
      Open many = new Open(2_000 * i, 2_000, "ada", START);
      leader.commit(leader.machine.evaluation().evaluate(at, 1, leader.encode(many), 1 << 20));
    }

    assertThat(leader.state().sessions().size()).isEqualTo(2_000);
  }

  @Test
  void aRemovalRaisesTheRevision() {
    leader.apply(new Open(1, START));
    Buffer position = new EventQuery(0, List.of()).toBuffer();
    long before = EventQuery.Position.parse(leader.machine.query(position).result()).revision();

    pass(leader, START);

    assertThat(EventQuery.Position.parse(leader.machine.query(position).result()).revision())
        .isGreaterThan(before);
  }

  @Test
  void theKeysOfAnHourWakeAGroupOnce() {
    leader.advanceTo(1);
    leader.apply(Idempotent.of("first", new Now()));
    leader.advanceTo(3_599_000);
    leader.apply(Idempotent.of("last", new Now()));

    assertThat(leader.machine.wakeAtMs()).isEqualTo(25 * 3_600_000);
    leader.advanceTo(leader.machine.wakeAtMs());
    leader.runDue();
    assertThat(leader.machine.wakeAtMs()).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void rowsExpireInAFullState() {
    leader.apply(new Open(1, START));
    leader.fill();

    assertThatThrownBy(() -> leader.apply(new Open(2, START))).isInstanceOf(Rejected.class);
    assertThat(remainingAt(START)).isEmpty();
  }

  record Plain(StateMap<Long, Session> sessions) {}

  record Refusing(String user, Instant expiresAt) {
    Refusing {
      throw new IllegalStateException("decoded");
    }
  }

  record Undecodable(@Expires(by = "expiresAt") StateMap<Long, Refusing> sessions) {}

  @Test
  void aNewExpiryRemovesRowsOnlyOnceItIsConfirmedAndDecodesNone() {
    Member<Plain> before =
        new Member<>(
            RaftModel.transactional(Plain.class)
                .writeVoid("open", Open.class, (s, w, ctx) -> open(s.sessions(), w)));
    before.apply(new Open(1, START));
    before.apply(new Open(2, START.plusSeconds(1)));
    pass(before, START);
    assertThat(before.state().sessions().size()).isEqualTo(2);

    Member<Undecodable> after = before.then(RaftModel.transactional(Undecodable.class));
    pass(after, START);
    assertThat(after.state().sessions().size()).isEqualTo(2);
    assertThat(after.machine.evaluation().nextDeadlineMs()).isEqualTo(Long.MAX_VALUE);
    assertThat(after.machine.reports().unconfirmedExpiry())
        .contains("sessions by expiresAt", "--dry-run");
    Expiry expiry = new Expiry(after.machine.rows());
    assertThat(expiry.countOverdue(START.minusNanos(1))).isZero();
    assertThat(expiry.countOverdue(START)).isOne();

    assertThatThrownBy(() -> after.apply(OperatorCalls.ConfirmExpiry.of(leader.model)))
        .hasMessageContaining("other expiries");
    after.apply(OperatorCalls.ConfirmExpiry.of(after.model));
    after.continueDue();

    assertThat(after.machine.reports().unconfirmedExpiry()).isNull();
    pass(after, START);

    assertThat(after.state().sessions().keys()).containsExactly(2L);
  }

  @Test
  void aLeaderOfAnEarlierLibraryVoidsTheRecords() {
    leader.apply(new Open(1, START));
    leader.apply(new Take("a", new Lease(Optional.of(START.atOffset(ZoneOffset.UTC)))));
    // As 0.0.10 does for each recorded name that its classes lack.
    assertThat(leader.machine.rows().types().saved()).containsEntry(".raft-expiries", "discarded");
    leader.machine.rows().declare(Map.of(".(use).raft-expiries", "lacked"));

    assertThat(remainingAt(START)).containsExactly(1L);
    assertThat(leader.machine.reports().unconfirmedExpiry()).contains("sessions by", "leases by");
  }

  record OfText(@Expires(by = "user") StateMap<Long, Session> sessions) {}

  record OfList(@Expires(by = "value") StateMap<Long, List<Instant>> times) {}

  record OfValue(@Expires(by = "expiresAt") StateValue<Session> session) {}

  record Misspelt(@Expires(by = "expires") StateMap<Long, Session> sessions) {}

  record Marked(@Expires(by = "at") Instant at) {}

  record InARow(StateMap<Long, Marked> rows) {}

  sealed interface Login {}

  record Web(Instant expiresAt) implements Login {}

  record ByValue(@Expires(by = "value.expiresAt") StateMap<Long, Session> rows) {}

  record OfSealed(@Expires(by = "expiresAt") StateMap<Long, Login> rows) {}

  @Test
  void aDeclarationThatCannotWorkIsRefusedWithItsRemedy() {
    assertRefused(RaftModel.transactional(OfText.class), "a String: name an Instant");
    assertRefused(RaftModel.transactional(OfList.class), "a collection of Instant");
    assertRefused(RaftModel.transactional(OfValue.class), "only to a StateMap");
    assertRefused(RaftModel.transactional(Misspelt.class), "use one of expiresAt, user");
    assertRefused(RaftModel.transactional(InARow.class), "annotate the StateMap");
    assertRefused(RaftModel.managed(Undecodable.class), "of a transactional model");
    assertRefused(
        RaftModel.transactional(ByValue.class).retire(Session.class, "expiresAt"),
        "name its replacement");
    assertRefused(MODEL.retire(Session.class, "expiresAt"), "name its replacement in @Expires");
    assertRefused(
        RaftModel.transactional(OfSealed.class).retire(Web.class, "expiresAt"),
        "name its replacement");
  }

  private static void assertRefused(RaftModel<?> model, String message) {
    assertThatThrownBy(() -> TestModel.of(model))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(message);
  }

  @Test
  void aHandlerThatRunsOnEveryMemberHasNoTimeOfDay() {
    TestModel<Plain> managed =
        TestModel.of(
            RaftModel.managed(Plain.class).write("now", Now.class, (s, w, ctx) -> ctx.now()));

    assertThatThrownBy(() -> managed.apply(new Now())).hasMessageContaining("use ctx.timeMs()");
  }
}
