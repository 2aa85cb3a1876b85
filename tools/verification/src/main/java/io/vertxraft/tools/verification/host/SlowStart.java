package io.vertxraft.tools.verification.host;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.DelegatingStateMachine;
import io.vertxraft.SnapshotReader;
import io.vertxraft.StateMachine;
import java.util.List;
import java.util.function.Supplier;

/** A state machine that loads and applies nothing until a delay has passed, as in a long replay. */
final class SlowStart extends DelegatingStateMachine {
  private final Supplier<Future<Void>> delay;
  private Future<Void> over;

  /**
   * @param delay begins the delay, on the state machine's context
   */
  SlowStart(StateMachine delegate, Supplier<Future<Void>> delay) {
    super(delegate);
    this.delay = delay;
  }

  private Future<Void> over() {
    if (over == null) {
      over = delay.get();
    }
    return over;
  }

  @Override
  public Future<List<Buffer>> apply(List<Command> batch) {
    return over().compose(now -> super.apply(batch));
  }

  @Override
  public Future<Void> loadSnapshot(SnapshotReader reader) {
    return over().compose(now -> super.loadSnapshot(reader));
  }
}
