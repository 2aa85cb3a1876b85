package io.vertxraft.tools.verification.cli;

import static io.vertxraft.impl.text.Text.format;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.JsonObject;
import io.vertxraft.runtime.node.NodeRuntime;
import io.vertxraft.testkit.impl.run.Recording;
import io.vertxraft.testkit.impl.run.SimCluster;
import io.vertxraft.testkit.impl.run.SimNode;
import io.vertxraft.testkit.impl.run.Simulation;
import io.vertxraft.testkit.impl.run.SimulationPlan;
import io.vertxraft.testkit.impl.sim.SimLoop;
import io.vertxraft.tools.verification.host.HostPlan;
import io.vertxraft.tools.verification.host.HostSimulation;
import io.vertxraft.tools.verification.host.SimHosts;
import io.vertxraft.tools.verification.host.SimReplica;
import java.io.PrintStream;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * Prints two hashes for each seed, which show whether a change of the code has changed its
 * behaviour. The trace hash covers messages, timers and disks, but no alarms. The second hash
 * therefore covers each member's events, and its status once a second.
 */
final class HashCommands {
  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final SimulatorOptions options;
  private final PrintStream out;
  private final CRC32 reports = new CRC32();
  private final Set<NodeRuntime> followed = Collections.newSetFromMap(new IdentityHashMap<>());

  HashCommands(SimulatorOptions options, PrintStream out) {
    this.options = options;
    this.out = out;
  }

  void print(LongFunction<SimulationPlan> plans) {
    for (long seed = options.firstSeed(); seed <= options.lastSeed(); seed++) {
      reports.reset();
      followed.clear();
      Object result =
          options.hosts()
              ? HostSimulation.run(
                  HostPlan.draw(seed, options.groups(), options.timeMs()), this::watchHosts)
              : Simulation.run(plans.apply(seed), Recording.ofTimeline().observe(this::watchGroup));
      out.println(format("%s, reports %08x", result, reports.getValue()));
    }
  }

  private void watchGroup(SimCluster cluster) {
    watch(
        cluster.world().loop(),
        () -> cluster.nodes().stream().filter(SimNode::isRunning).map(SimNode::runtime));
  }

  private void watchHosts(SimHosts hosts) {
    watch(
        hosts.loop(),
        () ->
            hosts.hosts().stream()
                .flatMap(host -> host.replicas().stream())
                .filter(SimReplica::isRunning)
                .map(replica -> replica.host().node(replica.groupId())));
  }

  private void watch(SimLoop loop, Supplier<Stream<NodeRuntime>> members) {
    loop.after(
        INTERVAL_NANOS,
        () -> {
          members.get().forEach(this::ask);
          watch(loop, members);
        });
  }

  private void ask(NodeRuntime member) {
    if (followed.add(member)) {
      member.events().handler(event -> add(event.toJson()));
    }
    // The figures of the process come from the real JVM.
    member.status().onSuccess(status -> add(status.setProcess(null).toJson()));
  }

  private void add(JsonObject report) {
    String line = report.encode();
    reports.update(line.getBytes(UTF_8));
    if (options.isSingle()) {
      out.println(line);
    }
  }
}
