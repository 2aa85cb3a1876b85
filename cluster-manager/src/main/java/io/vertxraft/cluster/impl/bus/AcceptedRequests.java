package io.vertxraft.cluster.impl.bus;

import static io.vertxraft.impl.text.Text.format;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertxraft.impl.logging.Logs;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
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

  private static final System.Logger LOG = Logs.of(AcceptedRequests.class);
  private static final long SWEEP_INTERVAL_NANOS =
      MILLISECONDS.toNanos(DeliveryOptions.DEFAULT_TIMEOUT);

  private record Request(
      String address, String deployment, boolean isOwn, long sinceNanos, Promise<Void> answered) {}

  private final Map<String, Request> open = new ConcurrentHashMap<>();

  /** The reply addresses of the requests that this node has sent during its stop. */
  private final Set<String> own = ConcurrentHashMap.newKeySet();

  /** When each deployment last answered during the stop, apart from the node's own requests. */
  private final Map<String, Long> answeredNanos = new ConcurrentHashMap<>();

  private final LongSupplier clock;
  private volatile boolean isStopping;
  private volatile long sweptNanos;

  AcceptedRequests(LongSupplier clock) {
    this.clock = clock;
    this.sweptNanos = clock.getAsLong();
  }

  void observe(Vertx vertx) {
    EventBus bus = vertx.eventBus();
    bus.addInboundInterceptor(
        delivery -> {
          String replyAddress = delivery.message().replyAddress();
          if (replyAddress != null) {
            Context consumer = Vertx.currentContext();
            received(
                delivery.message().address(),
                replyAddress,
                consumer == null ? null : consumer.deploymentID());
          }
          delivery.next();
        });
    bus.addOutboundInterceptor(
        delivery -> {
          String address = delivery.message().address();
          requested(delivery.message().replyAddress());
          try {
            Sends.proceed(vertx, delivery);
          } finally {
            sent(address);
          }
        });
  }

  void requested(String replyAddress) {
    if (isStopping && replyAddress != null && own.size() < REQUESTS_MAX) {
      own.add(replyAddress);
    }
  }

  void received(String address, String replyAddress, String deployment) {
    long now = clock.getAsLong();
    if (open.size() >= REQUESTS_MAX && now - sweptNanos >= SWEEP_INTERVAL_NANOS) {
      sweptNanos = now;
      open.forEach(
          (key, request) -> {
            if (now - request.sinceNanos() >= SWEEP_INTERVAL_NANOS) {
              sent(key);
            }
          });
    }
    if (open.size() < REQUESTS_MAX) {
      boolean isOwn = isStopping && own.remove(replyAddress);
      open.put(replyAddress, new Request(address, deployment, isOwn, now, Promise.promise()));
    }
  }

  void sent(String address) {
    Request request = open.get(address);
    if (request == null) {
      return;
    }
    // Before the removal, so that another thread always sees one of the two.
    if (isStopping && !request.isOwn()) {
      answeredNanos.put(Objects.requireNonNullElse(request.deployment(), ""), clock.getAsLong());
    }
    open.remove(address);
    request.answered().tryComplete();
  }

  /** Returns whether one of the deployments has answered during the stop, within {@code ms}. */
  boolean hasAnsweredWithin(Predicate<String> ofDeployment, long ms) {
    long now = clock.getAsLong();
    return answeredNanos.entrySet().stream()
        .anyMatch(
            last ->
                now - last.getValue() < MILLISECONDS.toNanos(ms)
                    && ofDeployment.test(last.getKey()));
  }

  /**
   * Completes when the requests that are open now are answered, or else with {@code late}, which
   * abandons them. It ignores those that are older than both the default timeout and the limit.
   *
   * @param withOwn false to ignore those that this node has sent since the last call with true,
   *     which a timer may send for ever
   */
  Future<?> answered(
      Predicate<String> ofDeployment, boolean withOwn, long limitMs, Future<?> late) {
    isStopping = true;
    if (withOwn) {
      // Those still buffered may be ahead of other nodes' requests in a consumer's backlog.
      own.clear();
    }
    long now = clock.getAsLong();
    long ageNanosMax = MILLISECONDS.toNanos(Math.max(limitMs, DeliveryOptions.DEFAULT_TIMEOUT));
    List<String> addresses = new ArrayList<>();
    List<Future<Void>> answers = new ArrayList<>();
    open.forEach(
        (address, request) -> {
          if (now - request.sinceNanos() < ageNanosMax
              && (withOwn || !request.isOwn())
              && ofDeployment.test(request.deployment())) {
            addresses.add(address);
            answers.add(request.answered().future());
          }
        });
    late.onComplete(over -> abandon(addresses));
    return Future.join(answers);
  }

  private void abandon(List<String> replyAddresses) {
    List<Request> unanswered =
        replyAddresses.stream().map(open::get).filter(Objects::nonNull).toList();
    if (!unanswered.isEmpty()) {
      LOG.log(
          System.Logger.Level.WARNING,
          format(
              "the stop abandons %d event bus requests, such as one to '%s': reply to or fail every request",
              unanswered.size(), unanswered.get(0).address()));
    }
    replyAddresses.forEach(this::sent);
  }
}
