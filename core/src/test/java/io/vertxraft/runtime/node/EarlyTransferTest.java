package io.vertxraft.runtime.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.FollowerStatus;
import io.vertxraft.runtime.Counter;
import io.vertxraft.runtime.MemberGroup;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The leader n1 announces its stop after n2 and n3 have restarted with slow replays. */
class EarlyTransferTest {
  private final MemberGroup group = new MemberGroup();
  private final Map<String, Promise<Void>> replays = new TreeMap<>();

  @BeforeEach
  void restartTheFollowers() {
    group.apply("n1", "a");
    for (String id : List.of("n2", "n3")) {
      replays.put(id, Promise.promise());
      Counter slow = new Counter();
      slow.delay = replays.get(id)::future;
      group.stateMachines.put(id, slow);
      group.restart(id);
      group.advance(2_000);
    }
  }

  private void endReplay(String id) {
    replays.get(id).complete();
    group.run();
  }

  private String leaderAfterAnAttempt() {
    Future<Void> attempt = EarlyTransfer.attempt(group.nodes.get("n1"));
    group.run();
    group.advance(2_000);
    assertThat(attempt.succeeded()).isTrue();
    return group.leader();
  }

  @Test
  void theLeaderStaysWhileAllOtherVotersReplay() {
    assertThat(leaderAfterAnAttempt()).isEqualTo("n1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"n2", "n3"})
  void aVoterThatHasReportedTheEndOfItsReplayTakesOver(String id) {
    endReplay(id);
    group.advance(1_000);

    assertThat(leaderAfterAnAttempt()).isEqualTo(id);
  }

  @ParameterizedTest
  @ValueSource(strings = {"n2", "n3"})
  void aVoterWhoseReplayEndedAfterTheLastHeartbeatTakesOver(String id) {
    endReplay(id);
    assertThat(group.status("n1").getFollowers()).hasSize(2).allMatch(FollowerStatus::isRecovering);

    assertThat(leaderAfterAnAttempt()).isEqualTo(id);
  }
}
