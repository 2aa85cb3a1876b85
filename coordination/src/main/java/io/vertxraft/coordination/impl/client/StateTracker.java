package io.vertxraft.coordination.impl.client;

import io.vertx.core.Future;
import io.vertxraft.coordination.ConnectionState;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Follows the state of a client's session. Only {@link #state} may be called off its context. */
public final class StateTracker implements ClientListener {
  private final List<Consumer<ConnectionState>> listeners = new CopyOnWriteArrayList<>();
  private volatile ConnectionState state = ConnectionState.CONNECTING;

  public ConnectionState state() {
    return state;
  }

  /** Reports the current state, and each change until {@code end} completes. */
  public void listen(Consumer<ConnectionState> listener, Future<?> end) {
    listeners.add(listener);
    end.onComplete(done -> listeners.remove(listener));
    listener.accept(state);
  }

  private void enter(ConnectionState next) {
    state = next;
    listeners.forEach(listener -> listener.accept(next));
  }

  @Override
  public void sessionStarted() {
    enter(ConnectionState.CONNECTED);
  }

  @Override
  public void suspended() {
    enter(ConnectionState.SUSPENDED);
  }

  @Override
  public void resumed() {
    enter(ConnectionState.CONNECTED);
  }

  @Override
  public void sessionLost() {
    enter(ConnectionState.LOST);
  }
}
