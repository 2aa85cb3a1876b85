package io.vertxraft.runtime.host.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.Member;
import io.vertxraft.NodeState;
import io.vertxraft.impl.state.StateBytes;
import io.vertxraft.protocol.Lineage;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.runtime.hosting.ReplicaView;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PingTest {
  private static final Ping PING =
      new Ping(
          1,
          2,
          3,
          4,
          5,
          6,
          7,
          Ping.DRAINING,
          1_000,
          10,
          new Member("n2", "h", 40_000, 3),
          new Ping.Traits(8, 9, "z"),
          new Ping.States(
              new StateBytes(10, 12), new StateBytes(11, 13), Map.of("x", new StateBytes(-1, 14))));
  private static final String WITHOUT_TRAITS =
      "01"
          + "0000000000000001"
          + "0000000000000002"
          + "0000000000000003"
          + "0000000000000004"
          + "0000000000000005"
          + "00000006"
          + "00000007"
          + "01"
          + "000003e8"
          + "0000000a"
          + "03"
          + "9c40"
          + "0001"
          + "68";
  private static final String WITHOUT_STATES =
      WITHOUT_TRAITS + "0000000000000008" + "00000009" + "0001" + "7a";
  private static final String WITHOUT_FILES =
      WITHOUT_STATES + "000000000000000a" + "000000000000000b";
  private static final String GOLDEN =
      WITHOUT_FILES
          + "000000000000000c"
          + "000000000000000d"
          + "0001"
          + "0001"
          + "78"
          + "ffffffffffffffff"
          + "000000000000000e";

  @Test
  void theFormatIsStableAndMayBeExtended() {
    assertThat(HexFormat.of().formatHex(PING.encode())).isEqualTo(GOLDEN);
    assertThat(Ping.decode("n2", HexFormat.of().parseHex(GOLDEN + "ffff"), null)).isEqualTo(PING);
  }

  @Test
  void aPingWithoutStatesHasNoLimit() {
    assertThat(Ping.decode("n2", HexFormat.of().parseHex(WITHOUT_STATES), null).states())
        .isEqualTo(new Ping.States(StateBytes.ZERO, StateBytes.ZERO, Map.of()));
  }

  @Test
  void aPingOfAReleaseWithoutFilesHasOnlyTheLimitOfItsHeap() {
    assertThat(Ping.decode("n2", HexFormat.of().parseHex(WITHOUT_FILES), null).states())
        .isEqualTo(new Ping.States(new StateBytes(10, 0), new StateBytes(11, 0), Map.of()));
  }

  @Test
  void aTruncatedPingIsDropped() {
    byte[] frame = HexFormat.of().parseHex(WITHOUT_STATES);
    for (int length = 1; length < frame.length; length++) {
      assertThat(Ping.decode("n2", Arrays.copyOf(frame, length), PING)).isNull();
    }
  }

  @Test
  void theKeyOfALeadershipIsStable() {
    ReplicaView view =
        new ReplicaView(
            NodeState.RUNNING,
            77,
            1,
            3,
            "n1",
            true,
            true,
            false,
            MembershipEntry.UNKNOWN,
            MembershipEntry.UNKNOWN,
            0,
            0,
            List.of(),
            List.of(),
            null,
            null,
            false,
            false,
            false,
            null,
            Lineage.NONE,
            false,
            false,
            0);

    assertThat(LeaderDigests.key("t42", view)).isEqualTo(4756673254522552307L);
  }
}
