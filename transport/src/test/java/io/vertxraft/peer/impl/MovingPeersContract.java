package io.vertxraft.peer.impl;

import static io.vertxraft.peer.impl.TestNode.address;
import static io.vertxraft.peer.impl.TestNode.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertxraft.peer.PeerTransport;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.PeerResolver;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.FreePorts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that are found although their addresses change. */
public abstract class MovingPeersContract extends ContractTest {
  private static final PeerAddress NOWHERE = new PeerAddress("n2", "127.0.0.9", 1);

  private final PeerAddress n1 = address("n1");
  private final PeerAddress n2 = address("n2");
  private final PeerAddress elsewhere = new PeerAddress("n2", "127.0.0.2", FreePorts.next());

  /** macOS has only 127.0.0.1 until aliases are added with {@code ifconfig lo0 alias}. */
  @BeforeAll
  static void needsMoreLoopbackAddresses() {
    for (String host : List.of("127.0.0.2", "127.0.0.9")) {
      try (Socket probe = new Socket()) {
        probe.bind(new InetSocketAddress(host, 0));
      } catch (IOException e) {
        Assumptions.abort("needs the loopback address " + host);
      }
    }
  }

  private TestNode join(String node, PeerResolver resolver, PeerAddress... members) {
    return TestNode.join(vertx, transport(), resolver, "c", "g", node, members);
  }

  @Test
  void a_member_that_restarts_elsewhere_announces_its_address() {
    TestNode a = join("n1", null, n1, n2);
    TestNode b = join("n2", null, n1, n2);
    a.awaitStreams(b, "n2");
    assertThat(a.endpoint.foundAt("n2")).isEqualTo(n2);

    get(b.transport.close());
    TestNode moved = join("n2", null, n1, elsewhere);

    a.awaitStreams(moved, "n2");
    assertThat(a.endpoint.foundAt("n2")).isEqualTo(elsewhere);
    assertThat(a.endpoint.runsTwice("n2")).isFalse();
  }

  @Test
  void two_that_run_with_one_id_are_noticed_until_one_of_them_stops() {
    TestNode a = join("n1", null, n1, n2);
    join("n2", null, n1, n2);
    TestNode second = join("n2", null, n1, elsewhere);
    Await.until(() -> a.endpoint.runsTwice("n2"));

    get(second.transport.close());
    Await.until(() -> !a.endpoint.runsTwice("n2"));
  }

  @Test
  void a_resolver_is_asked_again_for_each_attempt() {
    AtomicReference<PeerAddress> registered = new AtomicReference<>(NOWHERE);
    PeerResolver registry = id -> Future.succeededFuture(id.equals("n2") ? registered.get() : null);
    // n2 does not know where n1 is, and so cannot tell.
    PeerAddress unknown = new PeerAddress("n1", "127.0.0.9", 1);
    PeerTransport hidden = transport(o -> o.setBindHost(n1.host()).setBindPort(n1.port()));
    TestNode a = TestNode.join(vertx, hidden, registry, "c", "g", "n1", unknown, NOWHERE);
    TestNode b = join("n2", null, unknown, n2);
    a.awaitTrouble("n2", "refused");

    registered.set(n2);
    a.awaitStreams(b, "n2");
  }

  @Test
  void a_failing_or_silent_resolver_does_not_block_other_address_sources() {
    TestNode b = join("n2", id -> Promise.<PeerAddress>promise().future(), n1, n2);
    PeerTransport impatient = transport(o -> o.setConnectTimeoutMs(200));
    PeerResolver failing =
        id -> {
          throw new IllegalStateException("the registry is down");
        };
    TestNode a = TestNode.join(vertx, impatient, failing, "c", "g", "n1", n1, n2);
    a.awaitStreams(b, "n2");
  }

  @Test
  void a_wrong_address_ends_in_the_handshake_and_the_next_one_is_tried() {
    PeerAddress n3 = address("n3");
    TestNode c = join("n3", null, n3, n1);
    PeerResolver wrong = id -> Future.succeededFuture(new PeerAddress(id, n3.host(), n3.port()));
    TestNode a = join("n1", wrong, n1, n2, n3);
    a.awaitTrouble("n2", "at 127.0.0.1:" + n3.port(), "this is node 'n3'");
    a.awaitStreams(c, "n3");

    TestNode b = join("n2", null, n1, n2);
    a.awaitStreams(b, "n2");
  }

  @Test
  void a_name_that_leads_elsewhere_is_looked_up_again(@TempDir Path directory) throws Exception {
    Path hosts = directory.resolve("hosts");
    Files.writeString(hosts, "127.0.0.9 n2.raft\n");
    Vertx named =
        Vertx.vertx(
            new VertxOptions()
                .setAddressResolverOptions(
                    new AddressResolverOptions().setHostsPath(hosts.toString())));
    Vertx usual = vertx;
    try {
      vertx = named;
      PeerAddress unknown = new PeerAddress("n1", "127.0.0.9", 1);
      PeerTransport hidden = transport(o -> o.setBindHost(n1.host()).setBindPort(n1.port()));
      PeerResolver byName = PeerResolver.dns("{id}.raft", elsewhere.port());
      TestNode a =
          TestNode.join(
              named, hidden, byName, "c", "g", "n1", unknown, new PeerAddress("n2", "n2.raft", 1));
      vertx = usual;
      TestNode b = join("n2", null, unknown, elsewhere);
      a.awaitTrouble("n2", "refused");

      Files.writeString(hosts, "127.0.0.2 n2.raft\n");
      a.awaitStreams(b, "n2");
    } finally {
      vertx = usual;
      get(named.close());
    }
  }
}
