package io.vertxraft.coordination.impl.client;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Waits for acknowledgements that a stopping verticle can do without, such as that of a release.
 */
final class GroupWaits implements ClientListener {
  private final CoordinationClient client;
  private final Set<Promise<Void>> waits = new LinkedHashSet<>();
  private int stopping;

  GroupWaits(CoordinationClient client) {
    this.client = client;
  }

  Future<Void> add(Future<?> answer) {
    if (stopping > 0 || !client.hasTimeToStop()) {
      return Future.succeededFuture();
    }
    Promise<Void> wait = Promise.promise();
    waits.add(wait);
    answer.onComplete(
        done -> {
          waits.remove(wait);
          wait.tryComplete();
        });
    return wait.future();
  }

  /** Lets nothing wait until a singleton or leader has stopped. */
  void skipUntil(Future<?> stopped) {
    stopping++;
    stopped.onComplete(done -> stopping--);
    endAll();
  }

  private void endAll() {
    List.copyOf(waits).forEach(Promise::tryComplete);
  }

  @Override
  public void marginChanged() {
    if (!client.hasTimeToStop()) {
      endAll();
    }
  }

  @Override
  public void sessionLost() {
    endAll();
  }
}
