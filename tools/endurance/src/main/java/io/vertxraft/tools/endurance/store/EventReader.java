package io.vertxraft.tools.endurance.store;

import io.vertx.core.json.JsonObject;
import io.vertx.core.streams.ReadStream;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.app.Event;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/** Checks that the events of each key arrive once, in order and without a gap. Thread-safe. */
final class EventReader {
  private final Map<String, Long> lastIndexes = new HashMap<>();
  private long count;
  private String firstFault;

  void follow(Supplier<ReadStream<Event<AppStore.Changed>>> subscription) {
    subscription
        .get()
        .exceptionHandler(failure -> failed(failure, () -> follow(subscription)))
        .handler(event -> read(event.value()));
  }

  /** A member that is catching up may not open the stream in time, which loses no event. */
  synchronized void failed(Throwable failure, Runnable retry) {
    if (count == 0
        && failure instanceof Rejected rejected
        && rejected.reason() == Rejected.Reason.TIMEOUT) {
      retry.run();
    } else {
      fail(failure.toString());
    }
  }

  synchronized void read(AppStore.Changed event) {
    count++;
    Long last = lastIndexes.put(event.key(), event.index());
    if (last != null && event.index() != last + 1) {
      fail("event " + event.index() + " of " + event.key() + " follows event " + last);
    }
  }

  private synchronized void fail(String fault) {
    if (firstFault == null) {
      firstFault = fault;
    }
  }

  synchronized JsonObject report() {
    return new JsonObject().put("eventsRead", count).put("eventFault", firstFault);
  }
}
