package io.vertxraft.cluster.impl.bus;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The event bus requests that this node's consumers have received and not answered, by reply
 * address. A consumer need not answer, and a request does not carry its timeout, so old ones are
 * ignored. Thread-safe.
 */
final class AcceptedRequests {
  /** About 20 MB. Further requests are not followed while this many are recent. */
  static final int REQUESTS_MAX = 100_000;

  private static final long SWEEP_INTERVAL_NANOS =
      MILLISECONDS.toNanos(DeliveryOptions.DEFAULT_TIMEOUT);

  private record Request(String deployment, long sinceNanos, Promise<Void> answered) {}

  private final Map<String, Request> open = new ConcurrentHashMap<>();
  private final LongSupplier clock;
  private volatile long sweptNanos;

  AcceptedRequests(LongSupplier clock) {
    this.clock = clock;
    this.sweptNanos = clock.getAsLong();
  }

  void observe(EventBus bus) {
    bus.addInboundInterceptor(
        delivery -> {
          String replyAddress = delivery.message().replyAddress();
          if (replyAddress != null) {
            Context consumer = Vertx.currentContext();
            received(replyAddress, consumer == null ? null : consumer.deploymentID());
          }
          delivery.next();
        });
    bus.addOutboundInterceptor(
        delivery -> {
          String address = delivery.message().address();
          try {
            delivery.next();
          } finally {
            sent(address);
          }
        });
  }

  void received(String replyAddress, String deployment) {
    long now = clock.getAsLong();
    if (open.size() >= REQUESTS_MAX && now - sweptNanos >= SWEEP_INTERVAL_NANOS) {
      sweptNanos = now;
      open.forEach(
          (address, request) -> {
            if (now - request.sinceNanos() >= SWEEP_INTERVAL_NANOS) {
              sent(address);
            }
          });
    }
    if (open.size() < REQUESTS_MAX) {
      open.put(replyAddress, new Request(deployment, now, Promise.promise()));
    }
  }

  void sent(String address) {
    Request request = open.remove(address);
    if (request != null) {
      request.answered().complete();
    }
  }

  /**
   * Completes when the requests that are open now are answered, or else with {@code late}, which
   * abandons them. It ignores those that are older than both the default timeout and the limit.
   */
  Future<?> answered(Predicate<String> ofDeployment, long limitMs, Future<?> late) {
    long now = clock.getAsLong();
    long ageNanosMax = MILLISECONDS.toNanos(Math.max(limitMs, DeliveryOptions.DEFAULT_TIMEOUT));
    List<String> addresses = new ArrayList<>();
    List<Future<Void>> answers = new ArrayList<>();
    open.forEach(
        (address, request) -> {
          if (now - request.sinceNanos() < ageNanosMax && ofDeployment.test(request.deployment())) {
            addresses.add(address);
            answers.add(request.answered().future());
          }
        });
    late.onComplete(over -> addresses.forEach(this::sent));
    return Future.join(answers);
  }
}
