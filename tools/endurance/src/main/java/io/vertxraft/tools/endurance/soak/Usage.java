package io.vertxraft.tools.endurance.soak;

import io.vertxraft.tools.harness.Launcher;
import io.vertxraft.tools.harness.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** The resources of one process over time. Needs Linux. */
final class Usage {
  /** The peak of the last third of a run may exceed that of the second by this factor. */
  private static final double GROWTH_MAX = 1.1;

  private final Map<Resource, List<Long>> samples = new EnumMap<>(Resource.class);

  /** What is measured, each with the further growth that its normal variation explains. */
  enum Resource {
    HEAP("KiB of live heap", 4 * 1024),
    DESCRIPTORS("descriptors", 16),
    THREADS("threads", 4),
    DISK("MiB on disk", 128);

    private final String unit;
    private final long slack;

    Resource(String unit, long slack) {
      this.unit = unit;
      this.slack = slack;
    }
  }

  /** Measures a running member, which includes a full collection, and describes the result. */
  String sample(ServerProcess member) throws IOException, InterruptedException {
    String pid = Long.toString(member.process().handle().pid());
    String classes = Launcher.jdkTool("jcmd").arguments(pid, "GC.class_histogram").runChecked();
    // The histogram ends with the total number of bytes.
    long heap = Long.parseLong(classes.substring(classes.lastIndexOf(' ') + 1));
    return String.join(
        ", ",
        add(Resource.HEAP, heap >> 10),
        add(Resource.DESCRIPTORS, count(Path.of("/proc", pid, "fd"))),
        add(Resource.THREADS, count(Path.of("/proc", pid, "task"))),
        add(Resource.DISK, usedBytes(member.home()) >> 20));
  }

  String add(Resource resource, long value) {
    samples.computeIfAbsent(resource, first -> new ArrayList<>()).add(value);
    return String.format(Locale.ROOT, "%,d %s", value, resource.unit);
  }

  private static long count(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.count();
    }
  }

  /** Asks the file system, which also counts files that are deleted but still open. */
  private static long usedBytes(Path mount) throws IOException {
    return Files.getFileStore(mount).getTotalSpace()
        - Files.getFileStore(mount).getUnallocatedSpace();
  }

  /** Lists the samples of each resource, oldest first. */
  List<String> series() {
    return samples.entrySet().stream()
        .map(one -> one.getKey().unit + " " + one.getValue())
        .toList();
  }

  /** Describes the peaks of each third of the samples. */
  List<String> peaks() {
    return samples.keySet().stream().map(this::peaks).toList();
  }

  /** Describes the resources that have not levelled off. */
  List<String> growing() {
    return samples.keySet().stream()
        .filter(resource -> peak(resource, 2) > GROWTH_MAX * peak(resource, 1) + resource.slack)
        .map(this::peaks)
        .toList();
  }

  private String peaks(Resource resource) {
    return String.format(
        Locale.ROOT,
        "%,d, %,d and %,d %s",
        peak(resource, 0),
        peak(resource, 1),
        peak(resource, 2),
        resource.unit);
  }

  private long peak(Resource resource, int third) {
    List<Long> all = samples.get(resource);
    return all.subList(all.size() * third / 3, all.size() * (third + 1) / 3).stream()
        .reduce(0L, Math::max);
  }
}
