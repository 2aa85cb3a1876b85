package io.vertxraft.cluster.impl.bus;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import org.junit.jupiter.api.Test;

class AcceptedRequestsTest {
  private final Promise<Void> late = Promise.promise();
  private long nanos;
  private final AcceptedRequests requests = new AcceptedRequests(() -> nanos);

  private Future<?> answered(long limitMs) {
    return requests.answered("orders"::equals, true, limitMs, late.future());
  }

  @Test
  void laterRequestsAndThoseOfOtherVerticlesDoNotProlongTheWait() {
    requests.received("a", "first", "orders");
    requests.received("a", "other", null);
    Future<?> answered = answered(10_000);
    requests.received("a", "later", "orders");
    assertThat(answered.isComplete()).isFalse();

    requests.sent("first");

    assertThat(answered.isComplete()).isTrue();
  }

  @Test
  void aRequestThatIsNeverAnsweredIsAwaitedOnceAndNotAfterItsTimeout() {
    requests.received("a", "never", "orders");
    nanos += SECONDS.toNanos(31);
    assertThat(answered(10_000).isComplete()).isTrue();
    Future<?> patient = answered(60_000);
    assertThat(patient.isComplete()).isFalse();

    late.complete();

    assertThat(patient.isComplete()).isTrue();
  }

  @Test
  void theNodesOwnNewRequestsCanBeIgnored() {
    answered(10_000);
    requests.requested("own");
    requests.received("a", "own", "orders");

    assertThat(requests.answered(any -> true, false, 10_000, late.future()).isComplete()).isTrue();
    assertThat(answered(10_000).isComplete()).isFalse();
  }

  @Test
  void anOwnRequestThatIsBufferedWhenAWaitBeginsIsNotIgnored() {
    answered(10_000);
    requests.requested("own");
    answered(10_000);
    requests.received("a", "own", "orders");

    assertThat(requests.answered(any -> true, false, 10_000, late.future()).isComplete()).isFalse();
  }

  @Test
  void aVerticleIsNotIdleBetweenAReplyAndItsNextRequest() {
    requests.received("a", "first", "orders");
    answered(10_000);
    requests.sent("first");
    nanos += MILLISECONDS.toNanos(199);

    assertThat(requests.hasAnsweredWithin("orders"::equals, 200)).isTrue();
    assertThat(requests.hasAnsweredWithin("billing"::equals, 200)).isFalse();

    nanos += MILLISECONDS.toNanos(1);
    requests.requested("own");
    requests.received("a", "own", "orders");
    requests.sent("own");

    assertThat(requests.hasAnsweredWithin("orders"::equals, 200)).isFalse();
  }

  @Test
  void unansweredRequestsMakeWayForNewOnes() {
    for (int i = 0; i < AcceptedRequests.REQUESTS_MAX; i++) {
      requests.received("a", "never " + i, null);
    }
    requests.received("a", "too many", "orders");
    assertThat(answered(10_000).isComplete()).isTrue();

    nanos += SECONDS.toNanos(30);
    requests.received("a", "new", "orders");

    assertThat(answered(10_000).isComplete()).isFalse();
  }
}
