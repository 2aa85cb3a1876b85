package io.vertxraft.peer.impl;

import static io.vertxraft.peer.impl.TestNode.address;
import static io.vertxraft.peer.impl.TestNode.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.peer.PeerTransport;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.protocol.IntroductionReply;
import io.vertxraft.protocol.IntroductionRequest;
import io.vertxraft.protocol.Lineage;
import io.vertxraft.protocol.LogHistory;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.Origin;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.tools.harness.Await;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes of another deployment that use the same cluster, group and node ids. */
public abstract class ForeignNodesContract extends ContractTest {
  private static final long OURS = 7;
  private static final long THEIRS = -8;
  private static final long EMPTY = 0;

  private final PeerAddress n1 = address("n1");
  private final PeerAddress n2 = address("n2");
  private final PeerAddress elsewhere = address("n2");
  private long nextId;

  /** Starts a node that states its identity in its handshakes. */
  private TestNode start(long identity, PeerAddress self, PeerAddress peer) {
    TestNode node = join(self);
    node.endpoint.announce(new Origin(identity, self.port()));
    node.endpoint.members(List.of(self, peer));
    return node;
  }

  /** Starts a node that learns its identity after its handshakes, as a new member does. */
  private TestNode startQuietly(long identity, PeerAddress self, PeerAddress peer) {
    TestNode node = join(self, peer);
    awaitConnected(node, peer);
    node.endpoint.announce(new Origin(identity, self.port()));
    return node;
  }

  private TestNode join(PeerAddress... selfFirst) {
    PeerTransport transport =
        transport(o -> o.setReconnectDelayMinMs(1).setReconnectDelayMaxMs(50));
    return TestNode.join(vertx, transport, "c", "g", selfFirst[0].nodeId(), selfFirst);
  }

  private void awaitConnected(TestNode node, PeerAddress peer) {
    Await.until(
        () ->
            node.lastingStreams().stream()
                    .filter(stream -> stream.connected() && stream.peer().equals(peer))
                    .count()
                == 2);
  }

  private static IntroductionReply introduction(long requestId) {
    return new IntroductionReply(
        requestId,
        true,
        1,
        0,
        0,
        false,
        MembershipEntry.Ancestry.NONE,
        0,
        0,
        List.of(),
        new LogHistory(Lineage.NONE, 0, 0),
        MembershipEntry.UNKNOWN,
        true);
  }

  private IntroductionRequest introduce(TestNode from, TestNode to) {
    IntroductionRequest request = new IntroductionRequest(++nextId, false, 0, false);
    from.reach(to, "n1", request);
    return request;
  }

  /** Sends a heartbeat and its reply. */
  private void exchange(TestNode from, String fromId, TestNode to, String toId) {
    long term = ++nextId;
    from.reach(to, toId, new Heartbeat(term, 1, 1, 1, 0));
    to.reach(from, fromId, new HeartbeatReply(term, 1, 0, 0));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_foreign_caller_with_the_id_of_a_member_is_answered_and_disturbs_nothing(boolean isQuiet) {
    TestNode a = start(OURS, n1, n2);
    TestNode real = start(OURS, n2, n1);
    real.awaitStreams(a, "n1");
    a.awaitStreams(real, "n2");
    List<PeerStatus> outbound = a.lastingStreams();
    List<PeerStatus> inbound = real.lastingStreams();

    TestNode other = isQuiet ? startQuietly(THEIRS, elsewhere, n1) : start(THEIRS, elsewhere, n1);
    awaitConnected(other, n1);
    IntroductionRequest ofReal = introduce(real, a);
    IntroductionRequest ofOther = introduce(other, a);
    a.endpoint.send("n2", new HeartbeatReply(99, 1, 0, 0));
    a.endpoint.send("n2", introduction(ofReal.requestId()));
    a.endpoint.send("n2", introduction(ofOther.requestId()));

    assertThat(real.next(HeartbeatReply.class).term()).isEqualTo(99);
    assertThat(real.next().message()).isEqualTo(introduction(ofReal.requestId()));
    assertThat(other.next().message()).isEqualTo(introduction(ofOther.requestId()));
    assertThat(a.endpoint.foundAt("n2")).isEqualTo(n2);
    assertThat(a.endpoint.candidateAt("n2")).isEqualTo(n2);

    get(other.transport.close());
    exchange(real, "n2", a, "n1");
    exchange(a, "n1", real, "n2");
    assertThat(a.lastingStreams()).isEqualTo(outbound);
    assertThat(real.lastingStreams()).isEqualTo(inbound);
    assertThat(a.gone).isEmpty();
  }

  @Test
  void a_foreign_leader_is_notified_without_having_asked() {
    TestNode a = start(OURS, n1, n2);
    TestNode real = start(OURS, n2, n1);
    TestNode foreign = start(THEIRS, elsewhere, n1);
    exchange(real, "n2", a, "n1");
    foreign.reach(a, "n1", new Heartbeat(99, 1, 1, 1, 0));

    a.endpoint.send("n2", introduction(0));
    assertThat(foreign.next().message()).isEqualTo(introduction(0));
  }

  @Test
  void a_foreign_node_outside_the_configuration_gets_its_introduction() {
    TestNode a = start(OURS, n1, n2);
    TestNode foreign = start(THEIRS, address("n9"), n1);
    long requestId = introduce(foreign, a).requestId();

    a.endpoint.send("n9", introduction(requestId));
    assertThat(foreign.next().message()).isEqualTo(introduction(requestId));
  }

  @Test
  void an_empty_node_answers_a_leader_that_it_has_no_address_for() {
    TestNode empty = start(EMPTY, n2, address("n3"));
    exchange(start(OURS, n1, n2), "n1", empty, "n2");
  }

  @Test
  void a_foreign_node_at_the_listed_address_is_left_for_the_member() {
    TestNode foreign = start(THEIRS, n2, address("n1"));
    TestNode a = start(OURS, n1, n2);
    a.reach(foreign, "n2", new Heartbeat(99, 1, 1, 1, 0));
    assertThat(a.endpoint.foundAt("n2")).isNull();
    assertThat(a.endpoint.candidateAt("n2")).isNull();

    TestNode real = start(OURS, elsewhere, n1);
    a.endpoint.members(List.of(n1, n2, elsewhere));
    awaitConnected(a, elsewhere);
    a.awaitStreams(real, "n2");
  }

  @Test
  void the_end_of_a_foreign_node_is_not_reported_as_that_of_the_member() {
    TestNode foreign = start(THEIRS, n2, address("n1"));
    TestNode a = start(OURS, n1, n2);
    awaitConnected(a, n2);

    get(foreign.transport.close());
    Await.until(() -> a.lastingStreams().stream().allMatch(s -> s.lastError().contains("refused")));
    exchange(start(OURS, address("n3"), n1), "n3", a, "n1");
    assertThat(a.gone).isEmpty();
  }
}
