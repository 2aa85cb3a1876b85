package io.vertxraft.peer.impl;

import static io.vertxraft.peer.impl.TestNode.address;
import static io.vertxraft.peer.impl.TestNode.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Promise;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.peer.PeerTransport;
import io.vertxraft.protocol.ForwardRequest;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.protocol.IntroductionReply;
import io.vertxraft.protocol.IntroductionRequest;
import io.vertxraft.protocol.Lineage;
import io.vertxraft.protocol.LogHistory;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.Origin;
import io.vertxraft.protocol.StatusReply;
import io.vertxraft.protocol.StatusRequest;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.tools.harness.Await;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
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

  /**
   * Answers the requests for the member list, as a running member does, until a condition holds.
   */
  private static void answerUntil(TestNode member, BooleanSupplier condition) {
    Await.until(
        () -> {
          for (TestNode.Received got; (got = member.received.poll()) != null; ) {
            if (got.message() instanceof StatusRequest request) {
              byte[] json = new JsonObject().toBuffer().getBytes();
              member.endpoint.send(got.from(), new StatusReply(request.requestId(), json));
            }
          }
          return condition.getAsBoolean();
        });
  }

  private TestNode startCopy(String kind) {
    if (kind.equals("with the original's address")) {
      PeerTransport transport = transport(o -> o.setBindPort(elsewhere.port()));
      TestNode copy = TestNode.join(vertx, transport, "c", "g", "n2", n2);
      copy.endpoint.announce(new Origin(OURS, 1));
      copy.endpoint.members(List.of(n2, n1));
      return copy;
    }
    return kind.equals("at another address")
        ? start(OURS, elsewhere, n1)
        : startQuietly(OURS, elsewhere, n1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"at another address", "with the original's address", "quiet in its handshake"})
  void a_copy_is_refused_while_the_member_answers(String kind) {
    TestNode a = start(OURS, n1, n2);
    // Like a follower that has learned its identity after the connections were opened.
    TestNode real = startQuietly(OURS, n2, n1);
    awaitConnected(a, n2);
    List<PeerStatus> outbound = a.lastingStreams();
    List<PeerStatus> inbound = real.lastingStreams();

    TestNode copy = startCopy(kind);
    answerUntil(
        real,
        () -> {
          copy.endpoint.send("n1", new Heartbeat(99, 1, 1, 1, 0));
          return copy.endpoint.duplicateTrouble() != null;
        });

    int announced = kind.contains("original") ? n2.port() : elsewhere.port();
    for (TestNode side : List.of(a, copy)) {
      assertThat(side.endpoint.duplicateTrouble())
          .contains("two processes run as 'n2'")
          .contains("at 127.0.0.1:" + n2.port(), "announces 127.0.0.1:" + announced);
    }
    assertThat(a.endpoint.runsTwice("n2")).isTrue();
    assertThat(a.received).isEmpty();
    assertThat(a.endpoint.candidateAt("n2")).isEqualTo(n2);
    exchange(real, "n2", a, "n1");
    assertThat(a.lastingStreams()).isEqualTo(outbound);
    assertThat(real.lastingStreams()).isEqualTo(inbound);
  }

  @Test
  void a_starting_node_asks_the_listed_member_although_the_copy_calls_first() {
    TestNode real = start(OURS, n2, address("n1"));
    TestNode copy = start(OURS, elsewhere, n1);
    // The resolver holds back the connections of n1.
    Promise<PeerAddress> resolved = Promise.promise();
    TestNode a = TestNode.join(vertx, transport(), id -> resolved.future(), "c", "g", "n1", n1, n2);
    a.endpoint.announce(new Origin(OURS, 1));
    Await.until(
        () -> {
          copy.endpoint.send("n1", new Heartbeat(99, 1, 1, 1, 0));
          return a.transport.stats().droppedForeign() > 0;
        });

    resolved.complete(n2);
    answerUntil(real, () -> copy.endpoint.duplicateTrouble() != null);
    assertThat(a.received).isEmpty();
    assertThat(a.lastingStreams()).allMatch(stream -> stream.peer().equals(n2));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_refused_process_gets_the_id_once_the_member_is_silent_or_gone(boolean isClosed) {
    PeerTransport impatient = transport(o -> o.setConnectTimeoutMs(1_000));
    TestNode a = TestNode.join(vertx, impatient, "c", "g", "n1", n1, n2);
    a.endpoint.announce(new Origin(OURS, 1));
    TestNode real = start(OURS, n2, n1);
    exchange(real, "n2", a, "n1");
    awaitConnected(a, n2);
    TestNode second = start(OURS, elsewhere, n1);
    answerUntil(real, () -> second.endpoint.duplicateTrouble() != null);

    if (isClosed) {
      get(real.transport.close());
      Await.until(() -> a.endpoint.duplicateTrouble() == null);
    }

    exchange(a, "n1", second, "n2");
    assertThat(a.endpoint.foundAt("n2")).isEqualTo(elsewhere);
    Await.until(() -> second.endpoint.duplicateTrouble() == null);
  }

  @Test
  void an_empty_node_that_answers_at_the_old_address_does_not_keep_the_id() {
    PeerTransport patient = transport(o -> o.setConnectTimeoutMs(3_600_000));
    TestNode a = TestNode.join(vertx, patient, "c", "g", "n1", n1, n2);
    a.endpoint.announce(new Origin(OURS, 1));
    TestNode empty = start(EMPTY, n2, n1);
    awaitConnected(a, n2);

    TestNode moved = start(OURS, elsewhere, n1);
    answerUntil(
        empty,
        () -> {
          moved.endpoint.send("n1", new Heartbeat(99, 1, 1, 1, 0));
          return !a.received.isEmpty();
        });
    assertThat(a.endpoint.duplicateTrouble()).isNull();
  }

  @Test
  void a_member_that_has_exited_is_not_waited_for() {
    PeerTransport patient = transport(o -> o.setConnectTimeoutMs(3_600_000));
    TestNode a = TestNode.join(vertx, patient, "c", "g", "n1", n1, n2);
    a.endpoint.announce(new Origin(OURS, 1));
    TestNode before = start(OURS, n2, n1);
    exchange(a, "n1", before, "n2");
    get(before.transport.close());

    exchange(start(OURS, elsewhere, n1), "n2", a, "n1");
    assertThat(a.endpoint.duplicateTrouble()).isNull();
  }
}
