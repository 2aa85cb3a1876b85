package io.vertxraft.runtime.host.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.RaftOptions;
import io.vertxraft.consensus.WakeCause;
import io.vertxraft.runtime.ManualScheduler;
import io.vertxraft.runtime.hosting.Supervision;
import io.vertxraft.runtime.meters.PauseMeter;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CongestionTest {
  private final Congestion congestion = new Congestion(1_000);

  private int limitAfter(long... lags) {
    for (long lag : lags) {
      congestion.lagged(lag);
    }
    congestion.adapt();
    return congestion.limit(64);
  }

  @Test
  void limitsHalveWithTheWorstLagOfAnIntervalAndGrowLinearly() {
    assertThat(limitAfter(100)).isEqualTo(64);
    assertThat(congestion.isCongested()).isFalse();
    assertThat(limitAfter(101, 0)).isEqualTo(32);
    assertThat(limitAfter(500)).isEqualTo(16);
    assertThat(limitAfter()).isEqualTo(20);
    assertThat(congestion.isCongested()).isTrue();
  }

  @Test
  void aLongPauseLeavesTheSmallestLimitsButNeverZero() {
    assertThat(limitAfter(501)).isEqualTo(4);
    assertThat(limitAfter(200)).isEqualTo(4);
    assertThat(congestion.limit(1)).isEqualTo(1);
  }

  @Test
  void aDistantPeerIsNotLate() {
    PeerHost peer = new PeerHost("n2", new PeerStates("n2", null), 0);
    assertThat(peer.excessRoundTrip(400)).isZero();
    assertThat(peer.excessRoundTrip(350)).isZero();
    assertThat(peer.excessRoundTrip(900)).isEqualTo(550);
  }

  @Test
  void thePollsOfAnEventLoopHaveABoundedTotalRate() {
    ReplicaLoop loop = new ReplicaLoop(new ManualScheduler(), new RaftOptions(), congestion, 1);
    long usual = TimeUnit.SECONDS.toNanos(5);
    IntStream.range(0, 250).forEach(i -> loop.add(new Idle()));
    assertThat(loop.pollNanos(usual)).isEqualTo(usual);
    IntStream.range(0, 4_750).forEach(i -> loop.add(new Idle()));
    assertThat(loop.pollNanos(usual)).isEqualTo(20 * usual);
  }

  private static final class Idle implements Supervision.Supervised {
    @Override
    public boolean dependsOn(String nodeId) {
      return false;
    }

    @Override
    public void livenessChanged() {}

    @Override
    public boolean isQuiescent() {
      return true;
    }

    @Override
    public void wake(WakeCause cause) {}

    @Override
    public void paused(PauseMeter.Pause pause) {}

    @Override
    public void mayCampaign() {}
  }
}
