package io.vertxraft.runtime.divergence;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.ForwardRequest;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.StatusReply;
import io.vertxraft.protocol.StatusRequest;
import io.vertxraft.runtime.NodeFixture;
import io.vertxraft.runtime.NodeRuntime;
import io.vertxraft.runtime.command.ForwardReplies;
import org.junit.jupiter.api.Test;

/** A replica check in a group whose leader runs an earlier release. */
class ReplicaCheckUpgradeTest {
  private final NodeFixture fixture = new NodeFixture();

  private <T> T lastSent(Class<T> type) {
    return fixture.sent.stream()
        .filter(type::isInstance)
        .map(type::cast)
        .reduce((a, b) -> b)
        .orElseThrow();
  }

  private void fromLeader(Message message) {
    fixture.receiver.receive("n2", message);
    fixture.scheduler.run();
  }

  @Test
  void theCheckIsNotForwardedAsACommandAndItsFailureNamesTheLeader() {
    NodeRuntime node = fixture.start(NodeFixture.options(3));
    fromLeader(new Heartbeat(1, 0, 0, 0, 0));

    Future<?> check = node.checkReplicas();
    fixture.scheduler.run();
    ForwardRequest request = lastSent(ForwardRequest.class);
    fromLeader(ForwardReplies.failed(request.requestId(), new IllegalStateException("malformed")));
    fromLeader(new StatusReply(lastSent(StatusRequest.class).requestId(), "{}".getBytes(UTF_8)));

    assertThat(request.type()).isEqualTo(EntryType.ENVELOPE);
    assertThat(check.cause()).hasMessageContaining("n2 runs a release without replica checks");
  }
}
