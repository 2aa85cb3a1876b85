package io.vertxraft.tools.benchmark.member;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;

/**
 * Sums the allocation of all threads, including terminated ones. A thread's allocation between the
 * last sample and its termination is missed.
 */
final class Allocation {
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private static final Map<Long, Long> SEEN = new HashMap<>();

  private Allocation() {}

  /** Bytes allocated on the Java heap since the start. */
  static synchronized long bytes() {
    long[] threads = THREADS.getAllThreadIds();
    long[] bytes = THREADS.getThreadAllocatedBytes(threads);
    for (int i = 0; i < threads.length; i++) {
      // A negative value means that the thread has terminated.
      SEEN.merge(threads[i], Math.max(0, bytes[i]), Math::max);
    }
    return SEEN.values().stream().mapToLong(Long::longValue).sum();
  }
}
