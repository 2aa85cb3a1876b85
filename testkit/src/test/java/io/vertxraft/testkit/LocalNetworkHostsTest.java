package io.vertxraft.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.protocol.TimeoutNow;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.HostEndpoint;
import io.vertxraft.spi.HostReceiver;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.Transport;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LocalNetworkHostsTest {
  private final LocalNetwork network = new LocalNetwork();
  private final List<String> heard = new ArrayList<>();
  private final Transport first = network.transport();
  private final Transport second = network.transport();
  private final HostEndpoint n1 = host(first, "n1");
  private final HostEndpoint n2 = host(second, "n2");

  private HostEndpoint host(Transport transport, String id) {
    HostReceiver receiver =
        new HostReceiver() {
          @Override
          public void receive(String from, byte[] payload) {
            heard.add(from + " to " + id + ": " + new String(payload, UTF_8));
          }

          @Override
          public void gone(String node) {
            heard.add(id + " lost " + node);
          }

          @Override
          public void unknownGroup(String from, String groupId, Origin origin, Message message) {
            heard.add(id + " lacks " + groupId + " of " + from + ", " + origin.groupId());
          }
        };
    return transport.joinHost("c", id, List.of(), Runnable::run, receiver).result();
  }

  private Transport.Endpoint group(Transport transport, String group, String id, String... peers) {
    Transport.Receiver receiver =
        new Transport.Receiver() {
          @Override
          public void receive(String from, Message message) {}

          @Override
          public void gone(String member) {
            heard.add(group + " lost " + member);
          }
        };
    List<PeerAddress> members = Stream.of(peers).map(p -> new PeerAddress(p, "h", 1)).toList();
    return transport
        .join(new GroupIdentity("c", group, id), members, Runnable::run, receiver)
        .result();
  }

  @Test
  void aCutAppliesToHostMessages() {
    network.cut("n1", "n2");

    n1.send("n2", "a".getBytes(UTF_8));
    n2.send("n1", "b".getBytes(UTF_8));

    assertThat(heard).containsExactly("n2 to n1: b");
  }

  @Test
  void aClosedTransportIsGoneForHostsAndForTheGroupsThatListIt() {
    group(first, "shared", "n1", "n2");
    group(first, "other", "n1", "n3");

    second.close();
    n2.send("n1", new byte[1]);

    assertThat(heard).containsExactly("n1 lost n2", "shared lost n2");
  }

  @Test
  void anIsolatedHostFailsSilently() {
    network.isolate("n2");

    n2.close();

    assertThat(heard).isEmpty();
  }

  @Test
  void theHostReceivesMessagesForAGroupThatHasNotJoined() {
    Transport.Endpoint group = group(first, "g", "n1", "n2");
    group.announce(new Origin(7, 1));

    group.send("n2", new TimeoutNow(1));

    assertThat(heard).containsExactly("n2 lacks g of n1, 7");
  }

  @Test
  void aNodeWithGroupsButNoHostIsOlder() {
    group(second, "g", "n2");
    Transport.Endpoint plain = group(network.transport(), "g", "n3");
    assertThat(Stream.of("n2", "n3", "n4").filter(n1::isOlder)).containsExactly("n3");

    plain.close();

    assertThat(n1.isOlder("n3")).isFalse();
  }

  @Test
  void anOversizedPayloadIsRefused() {
    assertThatThrownBy(() -> n1.send("n2", new byte[HostEndpoint.PAYLOAD_BYTES_MAX + 1]))
        .hasMessageContaining("262145 bytes");
  }
}
