package io.vertxraft.coordination.impl.client;

import io.vertxraft.coordination.Coordination;
import io.vertxraft.impl.logging.Logs;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** The listeners of a client. One that throws does not keep the others from being notified. */
final class Listeners {
  private static final System.Logger LOG = Logs.of(Coordination.class);

  private final List<ClientListener> all = new CopyOnWriteArrayList<>();

  void add(ClientListener listener) {
    all.add(listener);
  }

  void remove(ClientListener listener) {
    all.remove(listener);
  }

  void notify(Consumer<ClientListener> call) {
    for (ClientListener listener : all) {
      try {
        call.accept(listener);
      } catch (RuntimeException e) {
        LOG.log(System.Logger.Level.ERROR, "a coordination listener has failed", e);
      }
    }
  }
}
