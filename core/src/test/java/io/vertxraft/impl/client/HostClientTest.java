package io.vertxraft.impl.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.ApplyOptions;
import io.vertxraft.CommandStream;
import io.vertxraft.Consistency;
import io.vertxraft.Member;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.RaftSession;
import io.vertxraft.SessionOptions;
import io.vertxraft.runtime.ManualScheduler;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.ClientRequest.Kind;
import io.vertxraft.spi.HostChannel;
import io.vertxraft.spi.PeerAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** What a host client sends for its groups, and what it keeps of them. */
class HostClientTest implements HostChannel {
  private static final Buffer COMMAND = Buffer.buffer("command");

  private record Sent(String nodeId, String groupId, ClientRequest request) {}

  private final ManualScheduler scheduler = new ManualScheduler();
  private final List<Sent> sent = new ArrayList<>();
  private final List<List<String>> lists = new ArrayList<>();
  private final HostClient client = new HostClient(scheduler, new SessionOptions(), this);
  private List<String> nodes = List.of("n1", "n2");
  private String leaderId = "n2";
  private long identity = 7;
  private long sessions;
  private int polls;
  private boolean closed;

  /** Replaces the reply to commands. */
  private Supplier<Future<ClientReply>> commandReply;

  private boolean hasLeader = true;

  @Override
  public Future<ClientReply> send(
      String nodeId, String groupId, ClientRequest request, long timeoutMs) {
    if (groupId.equals(NO_GROUP)) {
      polls++;
      List<Member> listed = nodes.stream().map(id -> new Member(id, id, 1)).toList();
      return Future.succeededFuture(Replies.ok(null, new MemberList(0, listed).encode()));
    }
    sent.add(new Sent(nodeId, groupId, request));
    if (identity == 0 || (request.group() != 0 && request.group() != identity)) {
      return rejection(Rejected.Reason.GROUP_DESTROYED);
    }
    if (!hasLeader) {
      return rejection(Rejected.Reason.NOT_LEADER);
    }
    if (request.kind() == Kind.COMMAND && commandReply != null) {
      return commandReply.get();
    }
    Buffer body =
        request.kind() == Kind.OPEN_SESSION ? Buffer.buffer().appendLong(++sessions) : COMMAND;
    return Future.succeededFuture(Replies.ok(leaderId, body).ofGroup(identity));
  }

  private static Future<ClientReply> rejection(Rejected.Reason reason) {
    return Future.succeededFuture(Replies.failed(null, new Rejected(reason, "no", null)));
  }

  @Override
  public boolean discoversNodes() {
    return true;
  }

  @Override
  public void updateNodes(List<PeerAddress> listed) {
    lists.add(listed.stream().map(PeerAddress::nodeId).toList());
  }

  @Override
  public Future<Void> close() {
    closed = true;
    return Future.succeededFuture();
  }

  private <T> Future<T> done(Future<T> call) {
    scheduler.run();
    assertThat(call.isComplete()).isTrue();
    return call;
  }

  private void pass(int seconds) {
    for (int i = 0; i < seconds; i++) {
      scheduler.advance(TimeUnit.SECONDS.toNanos(1));
    }
  }

  private List<Kind> kinds() {
    return sent.stream().map(each -> each.request().kind()).toList();
  }

  private List<Long> commandSessions() {
    return sent.stream()
        .map(Sent::request)
        .filter(request -> request.kind() == Kind.COMMAND)
        .map(ClientRequest::sessionId)
        .toList();
  }

  @Test
  void an_idle_session_closes_without_a_keep_alive_and_only_the_leader_is_remembered() {
    done(client.group("a").apply(COMMAND));
    pass(120);

    assertThat(kinds()).containsExactly(Kind.OPEN_SESSION, Kind.COMMAND, Kind.CLOSE_SESSION);
    assertThat(client.groupsInUse()).isZero();
    assertThat(scheduler.pending()).as("only the node list is polled").isOne();

    sent.clear();
    assertThat(done(client.group("a").apply(COMMAND)).result()).isEqualTo(COMMAND);
    assertThat(sent).extracting(Sent::nodeId).containsExactly("n2", "n2");
    assertThat(commandSessions()).containsExactly(2L);
  }

  @Test
  void reads_open_no_session_and_keep_none_open() {
    done(client.group("a").apply(COMMAND));
    for (int i = 0; i < 60; i++) {
      done(client.group("a").read(Consistency.LOCAL, COMMAND));
      pass(1);
    }

    assertThat(kinds())
        .filteredOn(kind -> kind != Kind.READ)
        .containsExactly(Kind.OPEN_SESSION, Kind.COMMAND, Kind.CLOSE_SESSION);
  }

  @Test
  void a_session_stays_open_while_a_command_is_retried() {
    commandReply = () -> Future.failedFuture(new Unknown(Unknown.Reason.FORWARD_LOST, "", null));
    Future<Buffer> call = client.group("a").apply(COMMAND);
    pass(25);
    commandReply = null;
    pass(1);

    assertThat(call.result()).isEqualTo(COMMAND);
    assertThat(kinds()).doesNotContain(Kind.CLOSE_SESSION);
    assertThat(commandSessions()).hasSizeGreaterThan(10).containsOnly(1L);
  }

  @Test
  void an_explicit_session_stays_open() {
    RaftSession session = done(client.group("a").session(new SessionOptions())).result();
    pass(120);

    assertThat(kinds()).contains(Kind.KEEP_ALIVE).doesNotContain(Kind.CLOSE_SESSION);
    assertThat(done(session.apply(COMMAND)).succeeded()).isTrue();
  }

  @Test
  void an_idle_stream_continues_in_a_new_session() {
    CommandStream stream = client.group("a").commandStream().handler(reply -> {});
    done(stream.write(COMMAND));
    pass(120);

    assertThat(done(stream.write(COMMAND)).succeeded()).isTrue();
    assertThat(commandSessions()).containsExactly(1L, 2L);
  }

  @Test
  void a_reused_id_gets_a_new_session_and_the_old_sessions_fail() {
    RaftClient group = client.group("a");
    done(group.apply(COMMAND));
    RaftSession session = done(group.session(new SessionOptions())).result();
    identity = 8;

    assertThat(done(group.apply(COMMAND)).succeeded()).isTrue();
    assertThat(commandSessions()).containsExactly(1L, 1L, 3L);
    assertThat(done(session.apply(COMMAND)).cause())
        .hasFieldOrPropertyWithValue("reason", Rejected.Reason.GROUP_DESTROYED);
    pass(120);
    assertThat(client.groupsInUse()).isZero();
  }

  @Test
  void a_command_that_may_have_been_applied_is_not_repeated_in_the_next_group_of_its_id() {
    done(client.group("a").apply(COMMAND));
    commandReply = () -> Future.failedFuture(new Unknown(Unknown.Reason.FORWARD_LOST, "", null));
    Future<Buffer> call = client.group("a").apply(COMMAND);
    scheduler.run();
    commandReply = null;
    identity = 8;
    pass(1);

    assertThat(call.cause()).isInstanceOf(Unknown.class);
    assertThat(commandSessions()).containsOnly(1L);
  }

  @Test
  void a_missing_group_fails_without_a_retry_and_leaves_nothing() {
    identity = 0;

    assertThat(done(client.group("a").apply(COMMAND)).cause())
        .hasFieldOrPropertyWithValue("reason", Rejected.Reason.GROUP_DESTROYED);
    assertThat(sent).hasSize(1);
    pass(7);
    assertThat(client.groupsInUse()).isZero();
    assertThatIllegalArgumentException().isThrownBy(() -> client.group(""));
  }

  @Test
  void the_least_recently_used_groups_are_evicted_with_their_sessions() {
    done(client.group("first").apply(COMMAND));
    for (int i = 0; i < HostClient.GROUPS_MAX + 100; i++) {
      done(client.group("g" + i).read(Consistency.LOCAL, COMMAND));
    }

    assertThat(client.groupsInUse()).isBetween(HostClient.GROUPS_MAX, HostClient.GROUPS_MAX + 1);
    assertThat(kinds()).containsOnlyOnce(Kind.CLOSE_SESSION);
  }

  @Test
  void a_kept_session_outlasts_idleness_and_eviction_until_its_group_is_closed() {
    done(client.group("first").keepingSession().apply(COMMAND));
    for (int i = 0; i < HostClient.GROUPS_MAX + 100; i++) {
      done(client.group("g" + i).read(Consistency.LOCAL, COMMAND));
    }
    pass(120);
    assertThat(kinds()).doesNotContain(Kind.CLOSE_SESSION);
    assertThat(client.groupsInUse()).isOne();

    done(client.group("first").close());
    pass(20);
    assertThat(kinds()).containsOnlyOnce(Kind.CLOSE_SESSION);
    assertThat(client.groupsInUse()).isZero();
  }

  @Test
  void an_unknown_leader_refreshes_the_nodes_and_an_unlisted_node_is_dropped_later() {
    pass(2);
    nodes = List.of("n2", "n3");
    leaderId = "n3";
    done(client.group("a").read(Consistency.LOCAL, COMMAND));
    assertThat(lists).containsExactly(List.of("n1", "n2"), List.of("n1", "n2", "n3"));

    pass(70);
    assertThat(lists).hasSize(3).last().isEqualTo(List.of("n2", "n3"));
  }

  @Test
  void closing_waits_for_commands_then_closes_the_sessions_and_the_channel() {
    done(client.group("a").apply(COMMAND));
    Promise<ClientReply> reply = Promise.promise();
    commandReply = reply::future;
    Future<Buffer> pending = client.group("a").apply(COMMAND);
    Future<Void> closing = client.close();
    assertThat(done(client.group("b").apply(COMMAND)).cause())
        .hasFieldOrPropertyWithValue("reason", Rejected.Reason.SHUTTING_DOWN);
    assertThat(closed).isFalse();

    reply.complete(Replies.ok(leaderId, COMMAND));
    done(closing);
    int pollsAtClose = polls;
    pass(60);

    assertThat(pending.succeeded()).isTrue();
    assertThat(kinds()).last().isEqualTo(Kind.CLOSE_SESSION);
    assertThat(closed).isTrue();
    assertThat(polls).isEqualTo(pollsAtClose);
    assertThat(scheduler.pending()).isZero();
  }

  @Test
  void closing_waits_for_commands_whose_session_is_not_open_yet() {
    hasLeader = false;
    Future<Buffer> single = client.group("a").apply(COMMAND);
    Future<Buffer> ordered = client.group("b").inOrder(new ApplyOptions()).apply(COMMAND);
    Future<Void> closing = client.close();
    pass(1);
    hasLeader = true;
    pass(2);

    assertThat(single.result()).isEqualTo(COMMAND);
    assertThat(ordered.result()).isEqualTo(COMMAND);
    assertThat(closing.succeeded()).isTrue();
    assertThat(kinds()).filteredOn(Kind.CLOSE_SESSION::equals).hasSize(2);
    assertThat(scheduler.pending()).isZero();
  }

  @Test
  void closing_waits_for_a_session_only_until_the_timeout_of_its_command() {
    hasLeader = false;
    Future<Buffer> write = client.group("a").apply(COMMAND, new ApplyOptions().setTimeoutMs(500));
    Future<Void> ready = client.group("a").whenReady();
    Future<Void> closing = client.close();
    scheduler.run();
    pass(1);

    assertThat(write.cause()).hasFieldOrPropertyWithValue("reason", Rejected.Reason.NOT_LEADER);
    assertThat(ready.cause()).hasFieldOrPropertyWithValue("reason", Rejected.Reason.SHUTTING_DOWN);
    assertThat(closing.succeeded()).isTrue();
  }

  @Test
  void closing_a_group_closes_its_session_and_it_can_be_used_again() {
    done(client.group("a").apply(COMMAND));
    done(client.group("a").close());
    assertThat(kinds()).last().isEqualTo(Kind.CLOSE_SESSION);

    assertThat(done(client.group("a").apply(COMMAND)).succeeded()).isTrue();
    assertThat(closed).isFalse();
  }
}
