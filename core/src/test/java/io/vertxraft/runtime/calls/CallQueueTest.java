package io.vertxraft.runtime.calls;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class CallQueueTest {
  private static final int THREADS = 4;
  private static final int CALLS = 5_000;

  private final CallQueue<Call> queue = new CallQueue<>();

  /** The {@code number}th call of a thread. */
  private static final class Call extends PendingCall {
    private final int thread;
    private final int number;

    Call(int thread, int number) {
      super(Runnable::run, 0);
      this.thread = thread;
      this.number = number;
    }
  }

  @Test
  void callsAreTakenInTheOrderInWhichTheyCame() {
    for (int number = 0; number < 5; number++) {
      queue.add(new Call(0, number));
    }

    assertThat(queue.takeAll()).extracting(call -> call.number).containsExactly(0, 1, 2, 3, 4);
    assertThat(queue.takeAll()).isEmpty();
  }

  @Test
  void onlyTheFirstSinceTheLastTakingAsksForTheNext() {
    assertThat(queue.add(new Call(0, 0))).isTrue();
    assertThat(queue.add(new Call(0, 1))).isFalse();

    queue.takeAll();

    assertThat(queue.add(new Call(0, 2))).isTrue();
  }

  @Test
  void aCallThatWasTakenKeepsNoneOfTheOthersInMemory() {
    queue.add(new Call(0, 0));
    queue.add(new Call(0, 1));

    assertThat(queue.takeAll()).allMatch(call -> call.before == null);
  }

  @Test
  void lookingTakesNothing() {
    queue.add(new Call(0, 7));
    List<Call> seen = new ArrayList<>();

    queue.forEach(seen::add);

    assertThat(seen).hasSize(1);
    assertThat(queue.takeAll()).isEqualTo(seen);
  }

  @Test
  void callsOfManyThreadsAllArriveAndThoseOfEachInItsOrder() throws InterruptedException {
    CountDownLatch ended = new CountDownLatch(THREADS);
    for (int i = 0; i < THREADS; i++) {
      int thread = i;
      new Thread(
              () -> {
                for (int number = 0; number < CALLS; number++) {
                  queue.add(new Call(thread, number));
                }
                ended.countDown();
              })
          .start();
    }

    int[] next = new int[THREADS];
    int taken = 0;
    while (taken < THREADS * CALLS) {
      for (Call call : queue.takeAll()) {
        assertThat(call.number).isEqualTo(next[call.thread]++);
        taken++;
      }
    }

    ended.await();
    assertThat(queue.takeAll()).isEmpty();
  }
}
