package io.vertxraft.tools.benchmark.member;

import com.sun.management.OperatingSystemMXBean;
import io.vertxraft.tools.benchmark.peer.RaftMember;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The resource usage of a process.
 *
 * @param cpuNanos the CPU time since its start, including child processes
 * @param compilerNanos the part of it that the JIT compilers used
 * @param allocatedBytes the allocation on the Java heap; see {@link Allocation}
 * @param heapBytes the heap in use, including garbage
 * @param snapshots the snapshots that its members have written
 * @param applied the number of commands that each of its members has applied
 */
public record Usage(
    long cpuNanos,
    long compilerNanos,
    long allocatedBytes,
    long heapBytes,
    long snapshots,
    List<Long> applied) {
  static Usage now(List<RaftMember> members) {
    OperatingSystemMXBean system =
        (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    long heapBytes = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    long beside = members.stream().mapToLong(RaftMember::cpuNanosBeside).sum();
    List<Long> applied = members.stream().map(RaftMember::applied).toList();
    long snapshots = members.stream().mapToLong(RaftMember::snapshots).sum();
    return new Usage(
        system.getProcessCpuTime() + beside,
        JvmTime.now().compilerNanos(),
        Allocation.bytes(),
        heapBytes,
        snapshots,
        applied);
  }

  String encode() {
    String counts = applied.stream().map(Object::toString).collect(Collectors.joining(","));
    return cpuNanos
        + " "
        + compilerNanos
        + " "
        + allocatedBytes
        + " "
        + heapBytes
        + " "
        + snapshots
        + " "
        + counts;
  }

  static Usage decode(String line) {
    String[] words = line.split(" ", -1);
    return new Usage(
        Long.parseLong(words[0]),
        Long.parseLong(words[1]),
        Long.parseLong(words[2]),
        Long.parseLong(words[3]),
        Long.parseLong(words[4]),
        Arrays.stream(words[5].split(",", -1)).map(Long::parseLong).toList());
  }
}
