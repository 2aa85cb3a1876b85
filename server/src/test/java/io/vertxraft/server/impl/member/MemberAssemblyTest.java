package io.vertxraft.server.impl.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertxraft.Bootstrap;
import io.vertxraft.Command;
import io.vertxraft.Member;
import io.vertxraft.NodeState;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStatus;
import io.vertxraft.grpc.GrpcTransportOptions;
import io.vertxraft.impl.memory.InMemoryNetwork;
import io.vertxraft.impl.memory.InMemoryStorage;
import io.vertxraft.impl.status.OwnAttributes;
import io.vertxraft.server.impl.config.MemberKind;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integration")
class MemberAssemblyTest {
  private final Vertx vertx = Vertx.vertx();
  private final List<String> closed = new CopyOnWriteArrayList<>();
  private final MemberAssembly member =
      new MemberAssembly(
              vertx.getOrCreateContext(),
              MemberKind.APPLICATION,
              new RaftOptions()
                  .setBootstrap(Bootstrap.AUTO)
                  .setNodeId("n1")
                  .addMember(Member.parse("n1=127.0.0.1:1")),
              new GrpcTransportOptions())
          .use(new InMemoryStorage(), new InMemoryNetwork().transport());

  @AfterEach
  void close() {
    vertx.close().await();
  }

  private void add(String name) {
    member.add(name, () -> Future.succeededFuture(closed.add(name)).mapEmpty());
  }

  @Test
  void an_announcement_closes_nothing_and_parts_close_last_first() {

    add("first");
    member
        .startNode(batch -> Future.succeededFuture(batch.stream().map(Command::payload).toList()))
        .await();
    add("last");

    member.announceStop().await();

    member.publishWarnings(List.of("Exposed."));
    RaftStatus status = member.node().status().await();
    assertThat(status.getState()).isEqualTo(NodeState.RUNNING);
    assertThat(status.getAttributes())
        .containsKey(OwnAttributes.STOPPING)
        .containsEntry(RaftStatus.WARNING, "Exposed.");
    assertThat(closed).isEmpty();
    member.stop().await();
    assertThat(closed).containsExactly("last", "first");
    assertThat(member.node().status().await().getState()).isEqualTo(NodeState.STOPPED);
  }

  @Test
  void a_part_that_opens_after_the_stop_is_closed_and_ends_the_start() {
    member.stop().await();

    assertThatThrownBy(() -> add("late")).hasMessage("n1 was stopped while it was starting");
    assertThat(closed).containsExactly("late");
  }
}
