package io.vertxraft.consensus;

import static io.vertxraft.consensus.DrivenCore.TIMEOUT;
import static io.vertxraft.consensus.DrivenCore.originOf;
import static io.vertxraft.consensus.DrivenCore.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.HeartbeatReply;
import org.junit.jupiter.api.Test;

/** A follower whose corrupt log has been repaired counts again. */
class RepairedFollowerTest {
  @Test
  void entriesAcknowledgedDuringTheRepairCommitWithoutAnotherWrite() {
    DrivenCore n1 = new DrivenCore().startWith(voters(1, 2, 3)).electedBy("n2");
    long sentAt = n1.lastSent("n3", Heartbeat.class).sentAtNanos();
    n1.receive("n3", new HeartbeatReply(2, sentAt, n1.now, 1));
    n1.acknowledgeFrom("n3", originOf("n3"));
    assertThat(n1.core.commitIndex()).isEqualTo(1);

    n1.heartbeatReplyFrom("n3", originOf("n3"), TIMEOUT);

    assertThat(n1.core.commitIndex()).isEqualTo(2);
  }
}
