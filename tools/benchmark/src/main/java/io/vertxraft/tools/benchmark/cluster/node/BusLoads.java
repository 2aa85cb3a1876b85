package io.vertxraft.tools.benchmark.cluster.node;

import io.vertx.core.Future;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.MessageConsumer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;

/** Loads on the event bus. Times are in nanoseconds. Confined to one context. */
final class BusLoads {
  private static final int DIGITS = 3;

  private final EventBus bus;
  private final String nodeName;
  private final List<MessageConsumer<?>> consumers = new ArrayList<>();
  private long addresses;

  BusLoads(EventBus bus, String nodeName) {
    this.bus = bus;
    this.nodeName = nodeName;
  }

  /** Registers and unregisters one consumer at a time; returns p50 and p99 of the registration. */
  Future<String> registerEach(long durationMs) {
    Histogram times = new Histogram(DIGITS);
    return Loops.repeat(
            durationMs, step -> timed(times, this::register).compose(done -> unregisterAll()))
        .map(done -> percentiles(times));
  }

  /** Registers consumers at once and keeps them; returns the time until all are registered. */
  Future<Long> registerAll(int count) {
    long start = System.nanoTime();
    return Loops.all(count, number -> register()).map(done -> System.nanoTime() - start);
  }

  Future<Void> unregisterAll() {
    List<MessageConsumer<?>> all = List.copyOf(consumers);
    consumers.clear();
    return Loops.all(all.size(), number -> all.get(number).unregister());
  }

  Future<?> echo(String address) {
    return bus.consumer(address, message -> message.reply(message.body())).completion();
  }

  /** Sends one request at a time; returns p50 and p99 of the round trip. */
  Future<String> request(String address, long durationMs) {
    Histogram times = new Histogram(DIGITS);
    return Loops.repeat(durationMs, step -> timed(times, () -> bus.request(address, "ping")))
        .map(done -> percentiles(times));
  }

  /** Each consumer has a new address, like one per web socket. */
  private Future<?> register() {
    MessageConsumer<?> consumer = bus.consumer(nodeName + ".socket." + ++addresses, message -> {});
    consumers.add(consumer);
    return consumer.completion();
  }

  private static Future<?> timed(Histogram times, Supplier<Future<?>> action) {
    long start = System.nanoTime();
    return action.get().andThen(done -> times.recordValue(System.nanoTime() - start));
  }

  private static String percentiles(Histogram times) {
    return times.getValueAtPercentile(50) + " " + times.getValueAtPercentile(99);
  }
}
