package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.NodeState;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.RaftStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which calls wait for the next leader, and for how long, in virtual time. */
class LeaderWaitTest {
  private static final long TIMEOUT_MS = 10_000;
  private static final Rejected NO_LEADER = new Rejected(Rejected.Reason.NOT_LEADER, "none", null);

  private final RaftStatus status = new RaftStatus().setState(NodeState.RUNNING);
  private final List<Long> deadlinesMs = new ArrayList<>();
  private long nowMs;

  private Future<Buffer> call(Throwable failure, long untilMs) {
    Supplier<Future<Buffer>> attempt =
        () ->
            nowMs < untilMs
                ? Future.failedFuture(failure)
                : Future.succeededFuture(Buffer.buffer());
    return new LeaderWait(() -> status, () -> nowMs, ms -> Future.succeededFuture(nowMs += ms))
        .call(
            attempt,
            () -> TIMEOUT_MS,
            leftMs -> {
              deadlinesMs.add(nowMs + leftMs);
              return attempt.get();
            });
  }

  private void assertFailsAtOnce(Throwable failure) {
    assertThat(call(failure, 1).cause()).isSameAs(failure);
    assertThat(nowMs).isZero();
  }

  @ParameterizedTest
  @EnumSource(names = {"NOT_LEADER", "SHUTTING_DOWN"})
  void a_call_succeeds_soon_after_the_next_leader_is_known(Rejected.Reason reason) {
    assertThat(call(new Rejected(reason, "no", null), 3_000).succeeded()).isTrue();
    assertThat(nowMs).isBetween(3_000L, 3_200L);
    assertThat(deadlinesMs).containsOnly(TIMEOUT_MS);
  }

  @Test
  void without_a_leader_a_call_is_rejected_within_its_time() {
    assertThat(call(NO_LEADER, Long.MAX_VALUE).cause()).isSameAs(NO_LEADER);
    assertThat(nowMs).isBetween(TIMEOUT_MS - 400, TIMEOUT_MS);
  }

  @Test
  void a_write_that_may_have_been_applied_is_never_repeated() {
    assertFailsAtOnce(new Unknown(Unknown.Reason.LEADERSHIP_LOST, "lost", null));
  }

  @Test
  void an_overloaded_member_answers_at_once() {
    assertFailsAtOnce(new Rejected(Rejected.Reason.OVERLOADED, "too much", null));
  }

  @ParameterizedTest
  @ValueSource(strings = {RaftAlarm.NO_LEADER, RaftAlarm.SECOND_GROUP})
  void a_member_in_an_outage_answers_at_once(String alarm) {
    status.setAlarms(List.of(new RaftAlarm().setCode(alarm)));

    assertFailsAtOnce(NO_LEADER);
  }

  @ParameterizedTest
  @EnumSource(names = {"WAITING", "REMOVED", "STOPPED"})
  void a_node_outside_the_group_answers_at_once(NodeState state) {
    status.setState(state);

    assertFailsAtOnce(NO_LEADER);
  }
}
