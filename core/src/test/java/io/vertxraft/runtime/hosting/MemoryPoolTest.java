package io.vertxraft.runtime.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.runtime.ManualScheduler;
import io.vertxraft.tools.harness.Await;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** The division of a host's memory and slots. */
class MemoryPoolTest {
  private static final long MAX = 1 << 20;

  private final MemoryPool pool = new MemoryPool(MAX);
  private final ManualScheduler clock = new ManualScheduler();

  private final class Group {
    final AtomicLong used = new AtomicLong();
    final MemoryPool.Commands account = pool.commands(used::get);

    boolean offer(int bytes) {
      boolean admitted = account.admits(used.addAndGet(bytes), bytes, clock);
      used.addAndGet(admitted ? 0 : -bytes);
      return admitted;
    }
  }

  @Test
  void manyLargeConsumersStayWithinTheLimitAndLeaveMemoryForASmallOne() {
    List<Group> large = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      large.add(new Group());
    }
    for (int round = 0; round < 1_000; round++) {
      large.forEach(group -> group.offer(1_000));
    }

    assertThat(pool.proposalBytes()).isBetween(MAX * 9 / 10, MAX);
    assertThat(new Group().offer(1_000)).isTrue();
  }

  @Test
  void theGrantsOfIdleGroupsAreTakenBack() {
    for (int i = 0; i < 5_000; i++) {
      Group group = new Group();
      assertThat(group.offer(2_000)).isTrue();
      group.used.set(0);
      clock.advance(1_000_000);
    }
    assertThat(new Group().offer(1_000_000)).isTrue();
  }

  @Test
  void aCommandBeyondTheLimitIsAdmittedOnlyAlone() {
    Group other = new Group();
    other.offer(10);
    assertThat(new Group().offer(2 << 20)).isFalse();

    other.account.close();
    assertThat(new Group().offer(2 << 20)).isTrue();
  }

  @Test
  void aSteadyLoadTakesNoLock() throws Exception {
    Group group = new Group();
    group.offer(100);
    CountDownLatch offered = new CountDownLatch(1);
    Thread caller =
        new Thread(
            () -> {
              for (int i = 0; i < 1_000; i++) {
                group.used.set(0);
                group.offer(100);
              }
              offered.countDown();
            });

    synchronized (pool) {
      caller.start();
      assertThat(offered.await(Await.TIMEOUT_MS, TimeUnit.MILLISECONDS)).isTrue();
    }
  }

  @Test
  void aSlotThatIsReleasedBeforeItsTaskRunsPassesOn() {
    Slots slots = new Slots(1);
    ArrayDeque<Runnable> context = new ArrayDeque<>();
    List<String> ran = new ArrayList<>();
    List<Slots.Ticket> tickets =
        List.of("a", "b", "c").stream()
            .map(name -> slots.ticket(context::add, () -> ran.add(name)))
            .toList();
    tickets.forEach(Slots.Ticket::enter);

    tickets.get(0).release();
    tickets.get(0).release();
    tickets.get(1).release();
    context.forEach(Runnable::run);

    assertThat(ran).containsExactly("a", "c");
    assertThat(slots.held()).isEqualTo(1);
  }
}
