package io.vertxraft.runtime.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.runtime.MemberGroup;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import org.junit.jupiter.api.Test;

/** How members answer the long polls of clients for the member list. */
class MemberPollsTest {
  private static final String ALL = "n1=host1:7101\nn2=host2:7102\nn3=host3:7103\n";

  private final MemberGroup group = new MemberGroup();

  private Future<ClientReply> poll(String id, long versionMin) {
    Future<ClientReply> reply =
        group.nodes.get(id).serve(ClientRequest.members(versionMin, 20_000));
    group.run();
    return reply;
  }

  private String list(String id) {
    Buffer body = poll(id, 0).result().body();
    return body.getString(Long.BYTES, body.length());
  }

  @Test
  void aPollWithoutNewsIsHeldForHalfItsTimeout() {
    assertThat(list("n2")).isEqualTo(ALL);
    Future<ClientReply> held = poll("n2", 1_000);
    group.advance(9_900);
    assertThat(held.isComplete()).isFalse();
    group.advance(100);

    assertThat(held.result().outcome()).isEqualTo(ClientReply.Outcome.OK);
    assertThat(held.result().body().length()).isZero();
  }

  @Test
  void aPartitionedMemberSendsItsPollersAwayAndStillListsTheOthers() {
    Future<ClientReply> held = poll("n2", 1_000);
    group.cutOff = "n2";
    group.advance(8_000);

    assertThat(held.result().isMemberUnavailable()).isTrue();
    assertThat(list("n2")).isEqualTo(ALL);
  }

  @Test
  void aClosingMemberSendsItsPollersAway() {
    Future<ClientReply> held = poll("n2", 1_000);
    group.nodes.get("n2").close();
    group.advance(1_000);

    assertThat(held.result().reason()).isEqualTo("SHUTTING_DOWN");
  }

  @Test
  void aStuckMemberSendsItsPollersAwayAndStillListsTheOthers() {
    group.behaviour =
        id ->
            command -> {
              throw new IllegalStateException("cannot apply");
            };
    group.restart("n3");
    group.advance(2_000);
    Future<ClientReply> held = poll("n3", 1_000);
    assertThat(held.isComplete()).isFalse();
    group.apply("n1", "x");
    group.advance(500);

    assertThat(held.result().isMemberUnavailable()).isTrue();
    assertThat(list("n3")).isEqualTo(ALL);
  }
}
