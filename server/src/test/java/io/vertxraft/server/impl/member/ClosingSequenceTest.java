package io.vertxraft.server.impl.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.tools.harness.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ClosingSequenceTest {
  private final List<String> closed = new CopyOnWriteArrayList<>();
  private final ClosingSequence sequence = new ClosingSequence("n1", Duration.ofMillis(50));

  private Supplier<Future<Void>> part(String name, Future<Void> end) {
    return () -> {
      closed.add(name);
      return end;
    };
  }

  private void await() throws Exception {
    sequence
        .closed()
        .toCompletionStage()
        .toCompletableFuture()
        .get(Await.TIMEOUT_MS, TimeUnit.MILLISECONDS);
  }

  @Test
  void partsAreClosedInTheirOrder() throws Exception {
    Promise<Void> first = Promise.promise();
    sequence.then("a", part("a", first.future())).then("b", part("b", Future.succeededFuture()));

    assertThat(closed).containsExactly("a");
    first.complete();
    await();
    assertThat(closed).containsExactly("a", "b");
  }

  @Test
  void aFailingStepLeavesNothingOpenAndIsReported() {
    sequence
        .then(
            "a",
            () -> {
              throw new IllegalStateException("a is broken");
            })
        .then("b", part("b", Future.failedFuture("b is broken")))
        .then("c", part("c", Future.succeededFuture()));

    assertThatThrownBy(this::await).hasRootCauseMessage("a is broken");
    assertThat(closed).containsExactly("b", "c");
  }

  @Test
  void aPartThatNeverClosesIsLeftBehind() throws Exception {
    sequence
        .then("a", part("a", Promise.<Void>promise().future()))
        .then("b", part("b", Future.succeededFuture()));

    await();
    assertThat(closed).containsExactly("a", "b");
  }
}
