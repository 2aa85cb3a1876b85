package io.vertxraft.peer;

import static io.vertxraft.peer.TestNode.address;
import static io.vertxraft.peer.TestNode.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.examples.harness.Await;
import io.vertxraft.protocol.ForwardRequest;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.protocol.IntroductionReply;
import io.vertxraft.protocol.IntroductionRequest;
import io.vertxraft.protocol.LogSample;
import io.vertxraft.protocol.Origin;
import io.vertxraft.protocol.StatusReply;
import io.vertxraft.protocol.StatusRequest;
import io.vertxraft.spi.PeerAddress;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes of another deployment that use the same cluster, group and node ids. */
@SuppressWarnings("deprecation") // handshake replies have a sample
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

  /** Starts a node that states its identity only in messages, as earlier versions do. */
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
    return new IntroductionReply(requestId, true, 1, 0, 0, false, LogSample.NONE);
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
  @ValueSource(strings = {"foreign", "foreign of an earlier version", "empty"})
  void a_caller_with_the_id_of_a_live_member_is_answered_and_disturbs_nothing(String kind) {
    TestNode a = start(OURS, n1, n2);
    TestNode real = start(OURS, n2, n1);
    real.awaitStreams(a, "n1");
    a.awaitStreams(real, "n2");
    List<PeerStatus> outbound = a.lastingStreams();
    List<PeerStatus> inbound = real.lastingStreams();

    TestNode other =
        switch (kind) {
          case "foreign" -> start(THEIRS, elsewhere, n1);
          case "empty" -> start(EMPTY, elsewhere, n1);
          default -> startQuietly(THEIRS, elsewhere, n1);
        };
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
    assertThat(a.endpoint.runsTwice("n2")).isFalse();

    get(other.transport.close());
    exchange(real, "n2", a, "n1");
    exchange(a, "n1", real, "n2");
    assertThat(a.lastingStreams()).isEqualTo(outbound);
    assertThat(real.lastingStreams()).isEqualTo(inbound);
    assertThat(a.gone).isEmpty();
  }

  @Test
  void an_empty_node_cannot_forward_commands_under_the_id_of_a_live_member() {
    TestNode a = start(OURS, n1, n2);
    start(OURS, n2, n1);
    awaitConnected(a, n2);
    TestNode empty = start(EMPTY, elsewhere, n1);
    awaitConnected(empty, n1);

    empty.endpoint.send("n1", new ForwardRequest(1, 1, new byte[] {1}));
    Await.until(() -> a.transport.stats().droppedForeign() == 1);
    assertThat(a.received).isEmpty();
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
  void the_address_of_a_foreign_node_is_not_tried_while_the_member_is_down() {
    TestNode a = start(OURS, n1, n2);
    introduce(start(THEIRS, elsewhere, n1), a);

    // Three attempts of both lasting streams would have included every known address.
    AtomicInteger attempts = new AtomicInteger();
    get(
        vertx
            .createNetServer()
            .connectHandler(
                socket -> {
                  attempts.incrementAndGet();
                  socket.close();
                })
            .listen(n2.port(), n2.host()));
    Await.until(() -> attempts.get() >= 12);
    assertThat(a.lastingStreams()).allMatch(s -> s.peer().equals(n2) && s.connects() == 0);
  }

  @ParameterizedTest
  @ValueSource(longs = {OURS, EMPTY})
  void a_member_that_moved_is_found_with_or_without_its_disk(long identity) {
    TestNode a = start(OURS, n1, n2);
    TestNode before = start(OURS, n2, n1);
    exchange(before, "n2", a, "n1");
    get(before.transport.close());

    TestNode moved = start(identity, elsewhere, n1);
    exchange(a, "n1", moved, "n2");
    exchange(moved, "n2", a, "n1");
    assertThat(a.endpoint.foundAt("n2")).isEqualTo(identity == OURS ? elsewhere : null);
    assertThat(a.endpoint.candidateAt("n2")).isEqualTo(elsewhere);

    moved.endpoint.announce(new Origin(OURS, 2));
    exchange(a, "n1", moved, "n2");
    assertThat(a.endpoint.foundAt("n2")).isEqualTo(elsewhere);
  }

  /** Answers the introduction of the empty n2, and then its request for the members. */
  private void listMembers(TestNode listed, TestNode empty, PeerAddress... members) {
    listed.endpoint.send("n2", introduction(introduce(empty, listed).requestId()));
    JsonArray list = new JsonArray();
    for (PeerAddress member : members) {
      list.add(new Member(member.nodeId(), member.host(), member.port()).toJson());
    }
    byte[] json = new JsonObject().put("members", list).toBuffer().getBytes();
    listed.endpoint.send("n2", new StatusReply(listed.next(StatusRequest.class).requestId(), json));
  }

  @Test
  void an_empty_member_announces_its_address_to_members_that_it_does_not_list() {
    PeerAddress n3 = address("n3");
    TestNode leader = start(OURS, n3, n2);
    TestNode moved = start(EMPTY, elsewhere, n1);

    listMembers(start(OURS, n1, n2), moved, n1, n2, n3);

    exchange(leader, "n3", moved, "n2");
    assertThat(leader.endpoint.candidateAt("n2")).isEqualTo(elsewhere);
  }

  @Test
  void an_empty_node_that_has_the_member_list_does_not_divert_a_live_member() {
    PeerAddress n3 = address("n3");
    TestNode leader = start(OURS, n3, n2);
    TestNode real = start(OURS, n2, n3);
    leader.awaitStreams(real, "n2");
    List<PeerStatus> before = leader.lastingStreams();
    TestNode empty = start(EMPTY, elsewhere, n1);

    // This member has no connection to the real n2, so it answers.
    listMembers(start(OURS, n1, address("n2")), empty, n1, n2, n3);
    awaitConnected(empty, n3);

    exchange(leader, "n3", real, "n2");
    assertThat(leader.lastingStreams()).isEqualTo(before);
    assertThat(leader.endpoint.candidateAt("n2")).isEqualTo(n2);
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

  @Test
  void two_processes_of_the_same_group_with_one_id_are_still_noticed() {
    TestNode a = start(OURS, n1, n2);
    start(OURS, n2, n1);
    start(OURS, elsewhere, n1);
    Await.until(() -> a.endpoint.runsTwice("n2"));
  }
}
