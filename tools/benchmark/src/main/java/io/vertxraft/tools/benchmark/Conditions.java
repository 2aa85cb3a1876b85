package io.vertxraft.tools.benchmark;

import io.vertxraft.tools.benchmark.peer.Library;
import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Describes the machine and the settings of a run. */
final class Conditions {
  private Conditions() {}

  static List<String> of(PeersPlan plan, Path place) throws IOException {
    List<String> conditions = new ArrayList<>();
    conditions.add(
        Runtime.getRuntime().availableProcessors()
            + " processors ("
            + System.getProperty("os.arch")
            + "), "
            + System.getProperty("os.name")
            + " "
            + System.getProperty("os.version")
            + ", data on "
            + Files.getFileStore(place).type());
    conditions.add(
        System.getProperty("java.vm.name")
            + " "
            + System.getProperty("java.vm.version")
            + ", options "
            + String.join(" ", plan.jvmOptions())
            + ", collectors "
            + String.join(
                ", ",
                ManagementFactory.getGarbageCollectorMXBeans().stream()
                    .map(GarbageCollectorMXBean::getName)
                    .toList()));
    conditions.add(
        plan.rounds()
            + " rounds, "
            + plan.seconds()
            + " s each after at most "
            + plan.warmUpSeconds()
            + " s of warm-up, "
            + (plan.fresh()
                ? "fresh clusters in each round"
                : "one fresh cluster per library for all rounds, idle while the others are measured")
            + "; election timeout 1 s, all on loopback, all synced; no snapshots and no delay unless a title states them");
    if (plan.snapshots().enabled()) {
      conditions.add(
          "with snapshots: SOFAJRaft's state machine requests them, and jgroups-raft has the equivalent max_log_size;"
              + " MicroRaft and etcd keep their own intervals, and Apache Ratis takes none");
    }
    if (plan.measures().contains(Measure.STEADY)) {
      conditions.add("steady: " + plan.steadySeconds() + " s each");
    }
    if (!plan.earlierJars().isEmpty()) {
      conditions.add("the earlier jars: " + plan.earlierJars());
    }
    if (plan.measures().contains(Measure.DELAY)) {
      conditions.add(
          "with a round trip: a TCP proxy before each member delays both directions; its CPU time is not counted; jgroups-raft runs without FD_SOCK2");
    }
    for (Library library : plan.libraries()) {
      conditions.add(library.key() + " (" + library.title() + "): " + library.settings());
    }
    return conditions;
  }
}
