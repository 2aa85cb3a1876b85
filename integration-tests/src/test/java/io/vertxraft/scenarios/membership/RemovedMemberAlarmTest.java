package io.vertxraft.scenarios.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.MembershipChange;
import io.vertxraft.RaftAlarm;
import io.vertxraft.StateMachine;
import io.vertxraft.scenarios.ApplicationGroup;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A group is healthy again once its dead member is removed. */
class RemovedMemberAlarmTest {
  private final ApplicationGroup group = new ApplicationGroup();

  private List<String> alarms(String id) {
    return group.status(id).getAlarms().stream().map(RaftAlarm::getCode).toList();
  }

  @Test
  void theAlarmForAnUnreachableMemberEndsWithItsRemoval() {
    group.startAll(id -> StateMachine.of(command -> null));
    group.crash("n3");
    group.run(120_000);
    assertThat(alarms("n1")).contains(RaftAlarm.PEER_UNREACHABLE);

    group.await(group.node("n1").changeMembership(new MembershipChange().remove("n3")));
    group.run(2_000);

    assertThat(alarms("n1")).doesNotContain(RaftAlarm.PEER_UNREACHABLE);
    assertThat(alarms("n2")).doesNotContain(RaftAlarm.PEER_UNREACHABLE);
  }
}
