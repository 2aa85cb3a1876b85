package io.vertxraft.cluster.impl.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.coordination.impl.codec.Bytes;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterTagTest {
  private static ClusterTag tag(String clusterId) {
    CoordinationOptions options = new CoordinationOptions();
    options.getRaft().setClusterId(clusterId);
    return ClusterTag.of(options);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 3})
  void registrationsWithAndWithoutATagCanBeMixed(int voters) {
    Set<Integer> hashes = IntStream.range(0, voters).boxed().collect(Collectors.toSet());
    NodeInfo info = new NodeInfo("host", 1, null);
    Buffer registration = Buffer.buffer();
    info.writeToBuffer(registration);
    new VoterAddresses(hashes).appendTo(registration);
    assertThat(tag("drill").differsFrom(Bytes.of(registration))).isFalse();

    tag("prod").appendTo(registration);

    Bytes tagged = Bytes.of(registration);
    assertThat(tag("prod").differsFrom(tagged)).isFalse();
    assertThat(tag("drill").differsFrom(tagged)).isTrue();
    assertThat(Membership.decode(tagged)).isEqualTo(info);
    assertThat(VoterAddresses.in(tagged).hashes()).isEqualTo(hashes);
  }
}
