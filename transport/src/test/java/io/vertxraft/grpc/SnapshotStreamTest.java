package io.vertxraft.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.peer.PeerTransport;
import io.vertxraft.peer.PeerTransportOptions;
import io.vertxraft.peer.impl.SnapshotStreamContract;
import io.vertxraft.peer.impl.StreamKind;
import io.vertxraft.peer.impl.TestNode;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.protocol.SnapshotReply;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The stream that is there only while snapshots are fetched. */
@Tag("long")
class SnapshotStreamTest extends SnapshotStreamContract {

  @Override
  protected PeerTransport transport(Consumer<PeerTransportOptions<?>> settings) {
    return Grpc.transport(vertx, settings);
  }

  @Override
  protected Class<?> logger() {
    return GrpcTransport.class;
  }

  @Test
  void aPeerThatRequestsButDoesNotReadFillsOnlyItsOwnQueue() throws Exception {
    TestNode a = join("n1", o -> {}).withoutPeers();
    var metadata = RawCaller.metadata("c", "n2", "n1");
    RawCaller asker = RawCaller.open(vertx, n1.port(), StreamKind.SNAPSHOT, metadata);
    RawCaller control = RawCaller.open(vertx, n1.port(), StreamKind.CONTROL, metadata);
    asker.response.pause();
    SnapshotReply piece = reply(1, 256 * 1024);
    for (int i = 0; i < 1_000; i++) {
      a.endpoint.send("n2", piece);
    }
    assertThat(a.transport.stats().droppedDisconnected()).isZero();
    assertThat(a.transport.stats().droppedQueueFull()).isPositive();
    long sent = a.transport.stats().snapshotBytesSent();
    a.endpoint.send("n2", new HeartbeatReply(1, 1, 0, 0));
    assertThat(control.answers.poll(TestNode.WAIT_SECONDS, TimeUnit.SECONDS)).isNotNull();
    assertThat(sent).as("written of what was queued").isLessThan(16L * 1024 * 1024);
    asker.close();
    control.close();
  }
}
