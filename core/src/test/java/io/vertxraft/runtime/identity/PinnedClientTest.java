package io.vertxraft.runtime.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.runtime.DirectoryGroup;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Requests that arrive before a member knows the identity of its group. */
class PinnedClientTest {
  private static final List<String> IDS = List.of("n1", "n2", "n3");
  private static final long TIMEOUT_MS = 30_000;
  private static final ClientRequest WRITE =
      ClientRequest.commands(false, 0, 0, 0, TIMEOUT_MS, Buffer.buffer("+"));
  private static final ClientRequest READ =
      ClientRequest.read("linearizable", TIMEOUT_MS, Buffer.buffer("count"));

  private final DirectoryGroup group = new DirectoryGroup(IDS.toArray(String[]::new));

  private void electWithoutCommit() {
    group.drops = packet -> packet.message() instanceof AppendEntries;
    IDS.forEach(group::start);
    group.until(() -> group.leaders().contains("n1"));
  }

  @Test
  void aNewGroupAtTheSameAddressesServesNoClientOfTheFormerOne() {
    group.startAll();
    long former = group.await(group.node("n1").serve(WRITE)).group();
    IDS.forEach(group::loseDisk);

    electWithoutCommit();
    Future<ClientReply> write = group.node("n1").serve(WRITE.ofGroup(former));
    Future<ClientReply> read = group.node("n1").serve(READ.ofGroup(former));
    group.heal();

    for (ClientReply reply : List.of(group.await(write), group.await(read))) {
      assertThat(reply.outcome()).isEqualTo(ClientReply.Outcome.REJECTED);
      assertThat(reply.isMemberUnavailable()).isTrue();
    }
    group.await(group.node("n1").whenReady());
    assertThat(group.increment("n1")).isEqualTo(1);
  }

  @Test
  void aReplyNamesTheGroupThatWasCreatedWhileItsRequestWaited() {
    electWithoutCommit();
    Future<ClientReply> first = group.node("n1").serve(WRITE);
    group.heal();

    assertThat(group.await(first).outcome()).isEqualTo(ClientReply.Outcome.OK);
    assertThat(first.result().group())
        .isEqualTo(group.await(group.node("n1").serve(WRITE)).group())
        .isNotZero();
  }
}
