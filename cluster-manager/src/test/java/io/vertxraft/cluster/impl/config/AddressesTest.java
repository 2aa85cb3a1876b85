package io.vertxraft.cluster.impl.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.PfxOptions;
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
  void plainTextOnLoopbackCausesNoWarning() {
    assertThat(
            PlainTextWarning.of(
                members("n1=127.0.0.1:7101", "n2=localhost:7102", "n3=[::1]:7103")
                    .setVoterId("n1")))
        .isNull();
  }

  @Test
  void plainTextElsewhereCausesAWarningUntilTlsIsOn() {
    CoordinationOptions options =
        members("n1=127.0.0.1:7101", "n2=192.0.2.2:7101", "n3=127.example.com:7101");
    assertThat(PlainTextWarning.of(options))
        .startsWith("TLS is off for the voters at 192.0.2.2, 127.example.com, so")
        .endsWith("options client");
    assertThat(PlainTextWarning.of(options.setVoterId("n1")))
        .endsWith("options transport and client");

    options.getClient().setKeyCertOptions(new PfxOptions()).setTrustOptions(new PemTrustOptions());
    assertThat(PlainTextWarning.of(options)).endsWith("options transport");
    options
        .getTransport()
        .setKeyCertOptions(new PfxOptions())
        .setTrustOptions(new PemTrustOptions());
    assertThat(PlainTextWarning.of(options)).isNull();
  }
}
