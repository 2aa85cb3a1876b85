package io.vertxraft.app.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.streams.ReadStream;
import io.vertxraft.app.Event;
import io.vertxraft.tools.harness.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Collects what an event stream delivers: events, its failure, or {@link #END}. */
public final class Received {
  public static final String END = "end";

  private final BlockingQueue<Object> items = new LinkedBlockingQueue<>();

  public <E> Received(ReadStream<Event<E>> stream) {
    stream.handler(items::add).exceptionHandler(items::add).endHandler(end -> items.add(END));
  }

  public Object next() throws InterruptedException {
    Object item = items.poll(Await.TIMEOUT_MS, TimeUnit.MILLISECONDS);
    assertThat(item).as("the next item of the stream").isNotNull();
    return item;
  }

  public Event<?> event() throws InterruptedException {
    Object item = next();
    assertThat(item).isInstanceOf(Event.class);
    return (Event<?>) item;
  }

  public List<Object> values(int count) throws InterruptedException {
    List<Object> values = new ArrayList<>();
    while (values.size() < count) {
      values.add(event().value());
    }
    return values;
  }

  public boolean isEmpty() {
    return items.isEmpty();
  }
}
