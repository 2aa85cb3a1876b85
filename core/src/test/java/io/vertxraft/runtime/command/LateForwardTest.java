package io.vertxraft.runtime.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.protocol.ForwardReply;
import io.vertxraft.protocol.ForwardRequest;
import io.vertxraft.runtime.DirectoryGroup;
import io.vertxraft.runtime.DirectoryGroup.Packet;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A forwarded command arrives after the term for which it was sent has ended. */
class LateForwardTest {
  private final DirectoryGroup group = new DirectoryGroup("n1", "n2", "n3").startAll();
  private final List<Packet> requests = new ArrayList<>();
  private final List<ForwardReply> replies = new ArrayList<>();

  @BeforeEach
  void delayACommandOfN3() {
    group.drops = packet -> packet.message() instanceof ForwardRequest && requests.add(packet);
    group.submit("n3", "late");
    group.drops = packet -> packet.message() instanceof ForwardReply reply && replies.add(reply);
  }

  private void deliver() {
    group.deliver(requests.get(0));
    group.advance(100);
  }

  @Test
  void aFormerLeaderRejectsItOnce() {
    group.await(group.node("n1").transferLeadership("n2"));

    deliver();
    deliver();

    assertThat(replies).hasSize(1);
    assertThat(replies.get(0).outcome()).isEqualTo(ForwardReply.Outcome.REJECTED);
    assertThat(replies.get(0).leaderId()).isEqualTo("n2");
    assertThat(group.counter("n1").applied).isEmpty();
  }

  @Test
  void aLeaderThatMayHaveAppendedItBeforeARestartDoesNotRejectIt() {
    deliver();
    replies.clear();
    group.crash("n1");
    group.start("n1");
    deliver();
    group.crash("n1");
    group.start("n1");
    group.until(() -> group.node("n1").core().isReady());

    deliver();

    assertThat(replies).isEmpty();
    assertThat(group.counter("n1").applied).containsExactly("late");
  }
}
