package io.vertxraft.cluster.impl.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.http.ClientAuth;
import io.vertxraft.Member;
import io.vertxraft.coordination.CoordinationOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Only decides: nothing here binds or connects. */
class AddressesTest {
  private static CoordinationOptions members(String... members) {
    return new CoordinationOptions().setMembers(Stream.of(members).map(Member::parse).toList());
  }

  private static InetAddress address(String literal) {
    try {
      return InetAddress.getByName(literal);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void theEventBusPrefersARouteThatLeavesThisMachine() {
    Map<String, InetAddress> routes =
        Map.of("n1", address("127.0.0.1"), "n3", address("192.0.2.50"));
    Function<Member, InetAddress> table = member -> routes.get(member.getNodeId());

    assertThat(EventBusHost.of(members("n1=here:7101", "n2=unknown:7101", "n3=far:7101"), table))
        .isEqualTo("192.0.2.50");
    assertThat(EventBusHost.of(members("n1=here:7101", "n2=unknown:7101"), table))
        .isEqualTo("127.0.0.1");
    assertThat(EventBusHost.of(members("n2=unknown:7101"), table)).isNull();
  }

  @Test
  void theEventBusOfAVoterUsesItsHostUnlessThisMachineLacksThatAddress() {
    Function<Member, InetAddress> table = member -> address("192.0.2.50");
    CoordinationOptions options = members("n1=127.0.0.2:7101", "n2=203.0.113.9:7101");

    assertThat(EventBusHost.of(options.setVoterId("n1"), table)).isEqualTo("127.0.0.2");
    assertThat(EventBusHost.of(options.setVoterId("n2"), table)).isEqualTo("192.0.2.50");
    options.setVoterId("n4").getRaft().setAddress("127.0.0.4:7101");
    assertThat(EventBusHost.of(options, table)).isEqualTo("127.0.0.4");
  }

  @Test
  void anEventBusOnLoopbackNeedsNoTls() {
    assertThat(EventBusPort.gap(new EventBusOptions(), () -> "127.0.0.1")).isNull();
    assertThat(EventBusPort.gap(new EventBusOptions().setHost("localhost"), () -> "192.0.2.1"))
        .isNull();
  }

  @Test
  void anEventBusElsewhereNeedsMutualTls() {
    EventBusOptions bus = new EventBusOptions();

    assertThat(EventBusPort.gap(bus, () -> null)).contains("its default host");
    assertThat(EventBusPort.gap(bus, () -> "192.0.2.1")).contains("192.0.2.1 is not a loopback");
    assertThat(EventBusPort.gap(bus.setHost("0.0.0.0").setSsl(true), () -> "127.0.0.1"))
        .contains("0.0.0.0 is not a loopback", "clientAuth REQUIRED");
    assertThat(EventBusPort.gap(bus.setClientAuth(ClientAuth.REQUIRED), () -> null)).isNull();
  }
}
