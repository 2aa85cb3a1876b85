package io.vertxraft.scenarios.vertx;

import static io.vertxraft.scenarios.vertx.GroupOfThree.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.RaftClient;
import io.vertxraft.SessionOptions;
import io.vertxraft.WatchUpdate;
import io.vertxraft.grpc.GrpcClientChannel;
import io.vertxraft.scenarios.vertx.GroupOfThree.TestMember;
import io.vertxraft.socket.SocketTransport;
import io.vertxraft.tools.harness.Await;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class NetworkWatchTest {
  private final Vertx vertx = Vertx.vertx();
  private final List<String> seen = new CopyOnWriteArrayList<>();

  @AfterEach
  void close() throws Exception {
    get(vertx.close());
  }

  private void record(WatchUpdate update) {
    if (update.data() != null) {
      seen.add(update.kind() + " " + update.data());
    }
  }

  @Test
  void aGrpcWatchSurvivesItsMemberAndReportsAnOversizedEventAsAGap() throws Exception {
    GroupOfThree group = new GroupOfThree(vertx);
    TestMember leader = group.leader();
    RaftClient client =
        RaftClient.create(
            vertx,
            new SessionOptions(),
            GrpcClientChannel.create(vertx, group.client().setMessageBytesMax(100_000)));
    client.watch(Buffer.buffer()).handler(this::record);
    Await.until(() -> seen.size() == 1);
    get(client.apply(Buffer.buffer("a")));
    get(leader.node().close());
    get(leader.transport().close());
    get(client.apply(Buffer.buffer("b")));
    Await.until(() -> seen.size() == 3);
    get(group.leader().node().apply(Buffer.buffer(new byte[200_000])));
    Await.until(() -> seen.size() == 4);
    assertThat(seen).containsExactly("STATE 0", "EVENT a", "EVENT b", "STATE 3");
  }

  @Test
  void aFollowerOnPlainSocketsServesAnRxWatchAndALocalClient() throws Exception {
    GroupOfThree group = new GroupOfThree(vertx, SocketTransport::create);
    group.members.remove(group.leader());
    TestMember follower = group.members.get(0);
    io.vertxraft.rxjava3.RaftNode.newInstance(follower.node())
        .watch(Buffer.buffer())
        .toFlowable()
        .doOnNext(this::record)
        .subscribe();
    Await.until(() -> seen.size() == 1);
    get(follower.node().client(new SessionOptions()).apply(Buffer.buffer("a")));
    Await.until(() -> seen.size() == 2);
    assertThat(seen).containsExactly("STATE 0", "EVENT a");
  }
}
