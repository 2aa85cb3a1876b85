package io.vertxraft.scenarios.vertx;

import static io.vertxraft.scenarios.vertx.GroupOfThree.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Member;
import io.vertxraft.MembershipChange;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftService;
import io.vertxraft.RaftSession;
import io.vertxraft.SessionOptions;
import io.vertxraft.grpc.GrpcClientChannel;
import io.vertxraft.grpc.GrpcClientChannelOptions;
import io.vertxraft.scenarios.vertx.GroupOfThree.TestMember;
import io.vertxraft.tools.harness.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Remote clients of a real group whose members change. */
class ClientMembershipTest {
  private final Vertx vertx = Vertx.vertx();
  private GroupOfThree group;

  @BeforeEach
  void start() throws Exception {
    group = new GroupOfThree(vertx);
  }

  @AfterEach
  void close() throws Exception {
    get(vertx.close());
  }

  private RaftClient client(GrpcClientChannelOptions options, long timeoutMs) {
    return RaftClient.create(
        vertx,
        new SessionOptions().setApplyTimeoutMs(timeoutMs),
        GrpcClientChannel.create(vertx, options));
  }

  private RaftClient client(TestMember seed) {
    return client(GroupOfThree.client(List.of(seed.address())), 30_000);
  }

  @Test
  void aRemovedOrWaitingNodeLeadsItsClientsToTheGroup() throws Exception {
    TestMember leader = group.leader();
    TestMember removed = group.members.get(group.members.indexOf(leader) == 0 ? 1 : 0);
    get(leader.node().changeMembership(new MembershipChange().remove(removed.node().nodeId())));
    TestMember waiting = group.startWaiting("n4");

    assertThat(get(client(removed).apply(Buffer.buffer("a")))).hasToString("1");
    assertThat(get(client(waiting).apply(Buffer.buffer("b")))).hasToString("2");

    for (TestMember member : List.of(removed, waiting, leader)) {
      get(RaftService.register(vertx, member.node()));
    }
    RaftClient overEventBus = RaftClient.overEventBus(vertx, new SessionOptions(), "c", "g");
    assertThat(get(overEventBus.apply(Buffer.buffer("c")))).hasToString("3");

    RaftClient seedsOnly =
        client(GroupOfThree.client(List.of(waiting.address())).setDiscoverMembers(false), 500);
    assertThatThrownBy(() -> get(seedsOnly.apply(Buffer.buffer("d")))).hasMessageContaining("n4");
  }

  @Test
  void sessionsAndFeedsSurviveTheReplacementOfAllMembers() throws Exception {
    TestMember leader = group.leader();
    RaftClient unused = client(leader);
    RaftSession idle = get(client(leader).session(new SessionOptions()));
    get(idle.apply(Buffer.buffer("before")));
    List<String> seen = new CopyOnWriteArrayList<>();
    client(leader)
        .committed(1)
        .exceptionHandler(cause -> seen.add(cause.toString()))
        .handler(command -> seen.add(command.payload().toString()));
    Await.until(() -> !seen.isEmpty());

    List<Member> successors = new ArrayList<>();
    for (String id : List.of("n4", "n5", "n6")) {
      successors.add(group.startWaiting(id).address());
    }
    get(leader.node().changeMembership(new MembershipChange().setMembers(successors)));
    for (TestMember old : group.members) {
      get(old.transport().close());
    }

    assertThat(get(idle.apply(Buffer.buffer("after")))).hasToString("2");
    assertThat(get(unused.apply(Buffer.buffer("first use")))).hasToString("3");
    Await.until(() -> seen.size() >= 3);
    assertThat(seen).containsExactly("before", "after", "first use");
  }
}
