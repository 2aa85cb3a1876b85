package io.vertxraft.consensus;

import static io.vertxraft.consensus.DrivenCore.TIMEOUT;
import static io.vertxraft.consensus.DrivenCore.originOf;
import static io.vertxraft.consensus.DrivenCore.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.HeartbeatReply;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeaseLapseTest {
  private final DrivenCore node = new DrivenCore().startWith(voters(1, 2, 3)).leading("n2", "n3");

  private LeaseState.Kind lease() {
    return node.core.leadership().lease(node.now).kind();
  }

  private boolean requestsPromises() {
    return node.lastSent("n2", Heartbeat.class).leaseInUse();
  }

  private void read() {
    node.core.leadership().read(1, true, node.now);
    node.endTurn();
  }

  @Test
  void anUnusedLeaseLapsesAfterTenTimeouts() {
    read();
    node.heartbeats(99, "n2", "n3");
    assertThat(lease()).isEqualTo(LeaseState.Kind.VALID);
    assertThat(requestsPromises()).isTrue();

    node.heartbeats(1, "n2", "n3");

    assertThat(lease()).isEqualTo(LeaseState.Kind.UNUSED);
    assertThat(requestsPromises()).isFalse();
  }

  @Test
  void aLeaseThatIsUsedDoesNotLapse() {
    for (int i = 0; i < 5; i++) {
      read();
      node.heartbeats(90, "n2", "n3");
      assertThat(lease()).isEqualTo(LeaseState.Kind.VALID);
    }
  }

  @Test
  void afterALapseOnlyRoundsThatRequestPromisesCount() {
    read();
    node.heartbeats(100, "n2", "n3");
    Heartbeat unpromised = node.lastSent("n2", Heartbeat.class);

    read();
    node.receive(
        "n2",
        new HeartbeatReply(node.core.term(), unpromised.sentAtNanos(), node.now, 0, 0, 0, TIMEOUT));
    assertThat(lease()).isEqualTo(LeaseState.Kind.EXPIRED);

    node.heartbeatReplyFrom("n2", originOf("n2"), TIMEOUT);
    assertThat(lease()).isEqualTo(LeaseState.Kind.VALID);
  }

  @Test
  void anApplicationThatPollsRarelySeesAValidLeaseFromItsThirdRequestOn() {
    List<Boolean> valid = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      valid.add(lease() == LeaseState.Kind.VALID);
      node.core.leadership().useLease(node.now);
      node.heartbeats(300, "n2", "n3");
    }

    assertThat(valid).containsExactly(false, false, true, true);
  }
}
