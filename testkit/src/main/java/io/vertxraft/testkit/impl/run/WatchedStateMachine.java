package io.vertxraft.testkit.impl.run;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.DelegatingStateMachine;
import io.vertxraft.SnapshotReader;
import io.vertxraft.StateMachine;
import io.vertxraft.impl.state.LibraryWrapper;
import io.vertxraft.testkit.impl.sim.SimLoop;
import java.util.List;

/** Wraps an application's state machine and checks the application's invariant. */
final class WatchedStateMachine<S extends StateMachine> extends DelegatingStateMachine
    implements LibraryWrapper {
  private final S watched;
  private final Application<S> application;
  private final SimLoop loop;

  WatchedStateMachine(Application<S> application, SimLoop loop) {
    this(application.stateMachines().get(), application, loop);
  }

  private WatchedStateMachine(S watched, Application<S> application, SimLoop loop) {
    super(watched);
    this.watched = watched;
    this.application = application;
    this.loop = loop;
  }

  @Override
  public Future<List<Buffer>> apply(List<Command> batch) {
    Future<List<Buffer>> replies;
    try {
      replies = super.apply(batch);
    } catch (RuntimeException e) {
      replies = Future.failedFuture(e);
    }
    if (replies == null) {
      replies = Future.failedFuture("StateMachine.apply returned null");
    }
    return replies
        .onFailure(e -> loop.fail("APPLY", "the state machine failed: " + e, e))
        .onSuccess(done -> check());
  }

  /** A new state machine must report 0; any other index would make the member omit commands. */
  @Override
  public Future<Long> durableAppliedIndex() {
    return super.durableAppliedIndex()
        .onSuccess(
            index -> {
              if (index != 0) {
                loop.fail(
                    "DURABLE",
                    format(
                            "a new state machine reports the durable applied index %d, but every restart",
                            index)
                        + " in the simulation creates an empty one: return 0 from durableAppliedIndex",
                    null);
              }
            });
  }

  @Override
  public Future<Void> loadSnapshot(SnapshotReader reader) {
    return super.loadSnapshot(reader).onSuccess(done -> check());
  }

  private void check() {
    try {
      application.invariant().accept(watched);
    } catch (RuntimeException | AssertionError e) {
      loop.fail("INVARIANT", "the state machine's invariant does not hold: " + e.getMessage(), e);
    }
  }

  long stateHash() {
    return application.stateHash().applyAsLong(watched);
  }
}
