package io.vertxraft.runtime.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.DelegatingStateMachine;
import io.vertxraft.StateMachine;
import io.vertxraft.impl.state.ConvertingState;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.runtime.SnapshotFixture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The work that a state machine does at the end of its replay. */
class RehearsalTest {
  private final SnapshotFixture fixture = new SnapshotFixture();
  private final Promise<Void> rehearsed = Promise.promise();

  private final class Rehearsing extends DelegatingStateMachine implements ConvertingState {
    Rehearsing(StateMachine delegate) {
      super(delegate);
    }

    @Override
    public Future<Void> rehearse(int formatVersion) {
      return rehearsed.future();
    }
  }

  private boolean tellsTheLeaderThatItRecovers(long commitIndex) {
    fixture.base.receiver.receive("n2", new Heartbeat(1, commitIndex, 1, 0, 0));
    fixture.run();
    fixture.base.sent.clear();
    fixture.base.receiver.receive("n2", new Heartbeat(1, commitIndex, 1, 0, 0));
    fixture.run();
    HeartbeatReply reply = (HeartbeatReply) fixture.base.sent.get(0);
    return (reply.features() & HeartbeatReply.RECOVERING) != 0;
  }

  @ParameterizedTest
  @ValueSource(longs = {3, 5})
  void aMemberRecoversUntilItEndsWithOrWithoutEntriesAfterTheSnapshot(long lastIndex) {
    fixture.base.evaluating = Rehearsing::new;
    fixture.diskHas(1, lastIndex);
    fixture.diskHasSnapshot(3);
    fixture.start();

    assertThat(tellsTheLeaderThatItRecovers(lastIndex)).isTrue();
    rehearsed.complete();
    assertThat(tellsTheLeaderThatItRecovers(lastIndex)).isFalse();
  }
}
