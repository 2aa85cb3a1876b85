package io.vertxraft.tools.benchmark.member;

import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The CPU time of this JVM's own threads since its start. Outside Linux it is the elapsed time that
 * the JVM reports, which includes waiting for a core.
 *
 * @param compilerNanos the time of the JIT compilers
 * @param collectorNanos the time of the garbage collector
 */
public record JvmTime(long compilerNanos, long collectorNanos) {
  /** Keeps idle compiler threads, whose time would be lost with them. */
  public static final String JVM_OPTION = "-XX:-UseDynamicNumberOfCompilerThreads";

  static final Pattern COMPILER = Pattern.compile("C[12] Compiler.*");

  private static final Path TASKS = Path.of("/proc/self/task");
  private static final Pattern COLLECTOR =
      Pattern.compile("(GC Thread|G1 |VM Thread|[XZ]Worker|Shenandoah).*");

  /** The positions of user and system time after the name in a thread's {@code stat}. */
  private static final int USER_FIELD = 11;

  private static final int SYSTEM_FIELD = 12;
  private static final long TICK_NANOS = 10_000_000;

  /** Threads that need not be read again. Some libraries have more than a thousand. */
  private static final Set<Path> OTHERS = new HashSet<>();

  /** Returns the times so far. */
  public static synchronized JvmTime now() {
    long compiler = 0;
    long collector = 0;
    try (Stream<Path> tasks = Files.list(TASKS)) {
      for (Path task : tasks.filter(task -> !OTHERS.contains(task)).toList()) {
        JvmTime time = ofThread(task);
        compiler += time.compilerNanos;
        collector += time.collectorNanos;
      }
      return new JvmTime(compiler, collector);
    } catch (IOException notLinux) {
      return new JvmTime(
          TimeUnit.MILLISECONDS.toNanos(
              ManagementFactory.getCompilationMXBean().getTotalCompilationTime()),
          TimeUnit.MILLISECONDS.toNanos(
              ManagementFactory.getGarbageCollectorMXBeans().stream()
                  .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                  .sum()));
    }
  }

  private static JvmTime ofThread(Path task) {
    String stat;
    try {
      stat = Files.readString(task.resolve("stat"), StandardCharsets.ISO_8859_1);
    } catch (IOException ended) {
      return new JvmTime(0, 0);
    }
    String name = stat.substring(stat.indexOf('(') + 1, stat.lastIndexOf(')'));
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    long nanos =
        (Long.parseLong(fields[USER_FIELD]) + Long.parseLong(fields[SYSTEM_FIELD])) * TICK_NANOS;
    if (COMPILER.matcher(name).matches()) {
      return new JvmTime(nanos, 0);
    } else if (COLLECTOR.matcher(name).matches()) {
      return new JvmTime(0, nanos);
    }
    OTHERS.add(task);
    return new JvmTime(0, 0);
  }
}
