package io.vertxraft.tools.benchmark.groups;

import com.sun.management.OperatingSystemMXBean;
import io.vertxraft.tools.benchmark.member.JvmTime;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * What a process uses, or has used since its start. A figure that is not available is -1.
 *
 * @param nanos the process's monotonic clock
 * @param heapBytes the heap in use, including garbage
 * @param threads the Java threads
 * @param writtenBytes the bytes sent to the storage device
 */
record Resources(
    long nanos,
    long cpuNanos,
    long compilerNanos,
    long collectorNanos,
    long heapBytes,
    long threads,
    long writtenBytes,
    long messagesSent) {
  private static final Path IO = Path.of("/proc/self/io");
  private static final String WRITTEN = "write_bytes:";

  static Resources now(GroupsNode node) throws IOException {
    JvmTime jvm = JvmTime.now();
    return new Resources(
        System.nanoTime(),
        ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getProcessCpuTime(),
        jvm.compilerNanos(),
        jvm.collectorNanos(),
        ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed(),
        ManagementFactory.getThreadMXBean().getThreadCount(),
        Files.isReadable(IO) ? written() : -1,
        node.messagesSent());
  }

  private static long written() throws IOException {
    return Files.readAllLines(IO).stream()
        .filter(line -> line.startsWith(WRITTEN))
        .mapToLong(line -> Long.parseLong(line.substring(WRITTEN.length()).strip()))
        .findFirst()
        .orElse(-1);
  }

  String encode() {
    return LongStream.of(
            nanos,
            cpuNanos,
            compilerNanos,
            collectorNanos,
            heapBytes,
            threads,
            writtenBytes,
            messagesSent)
        .mapToObj(Long::toString)
        .collect(Collectors.joining(" "));
  }

  static Resources decode(String line) {
    long[] n = Arrays.stream(line.split(" ", -1)).mapToLong(Long::parseLong).toArray();
    return new Resources(n[0], n[1], n[2], n[3], n[4], n[5], n[6], n[7]);
  }
}
