package io.vertxraft.examples.endurance.store;

import io.vertx.core.json.JsonObject;
import io.vertx.core.streams.ReadStream;
import io.vertxraft.app.Event;
import java.util.HashMap;
import java.util.Map;

/** Checks that the events of each key arrive once, in order and without a gap. Thread-safe. */
final class EventReader {
  private final Map<String, Long> lastIndexes = new HashMap<>();
  private long count;
  private String firstFault;

  void follow(ReadStream<Event<AppStore.Changed>> events) {
    events
        .exceptionHandler(failure -> fail(failure.toString()))
        .handler(event -> read(event.value()));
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
