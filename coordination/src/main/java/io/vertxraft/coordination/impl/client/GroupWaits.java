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
  /** Enough for a working group, so that others stop using what the verticle has given up. */
  private static final long UNDEPLOYING_MS_MAX = 250;

  private final CoordinationClient client;
  private final Set<Promise<Void>> waits = new LinkedHashSet<>();
  private final Set<Promise<Void>> patient = new LinkedHashSet<>();
  private int stopping;

  GroupWaits(CoordinationClient client) {
    this.client = client;
  }

  Future<Void> add(Future<?> answer, boolean isUndeploying) {
    if (stopping > 0 || !client.hasTimeToStop()) {
      return Future.succeededFuture();
    }
    Promise<Void> wait = add(answer, waits);
    if (isUndeploying) {
      client.after(UNDEPLOYING_MS_MAX, wait::tryComplete);
    }
    return wait.future();
  }

  /** Waits also while a singleton stops, for as long as the node is connected. */
  Future<Void> whileConnected(Future<?> answer) {
    return client.hasTimeToStop() ? add(answer, patient).future() : Future.succeededFuture();
  }

  private static Promise<Void> add(Future<?> answer, Set<Promise<Void>> all) {
    Promise<Void> wait = Promise.promise();
    all.add(wait);
    answer.onComplete(
        done -> {
          all.remove(wait);
          wait.tryComplete();
        });
    return wait;
  }

  /** Lets nothing wait until a singleton or leader has stopped. */
  void skipUntil(Future<?> stopped) {
    stopping++;
    stopped.onComplete(done -> stopping--);
    List.copyOf(waits).forEach(Promise::tryComplete);
  }

  private void endAll() {
    List.copyOf(waits).forEach(Promise::tryComplete);
    List.copyOf(patient).forEach(Promise::tryComplete);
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
