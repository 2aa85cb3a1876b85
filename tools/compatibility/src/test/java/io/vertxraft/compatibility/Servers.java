package io.vertxraft.compatibility;

import static io.vertxraft.compatibility.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.RaftNode;
import io.vertxraft.server.impl.RaftServer;
import io.vertxraft.server.impl.ServerApplication;
import io.vertxraft.server.impl.ServerMain;
import io.vertxraft.server.impl.cli.Program;
import io.vertxraft.server.impl.witness.WitnessProgram;
import io.vertxraft.tools.harness.FreePorts;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Standalone servers, started from their command lines. */
abstract class Servers extends Cluster {
  final Map<String, RaftServer> servers = new TreeMap<>();
  private final Program<? extends ServerApplication> program;
  private final List<String> flags;

  Servers(String folder, Program<? extends ServerApplication> program, String... flags) {
    super(folder);
    this.program = program;
    this.flags = List.of(flags);
  }

  /** Returns the zone of a host, or null. */
  String zone(String id) {
    return null;
  }

  @Override
  final Running launch(String id) throws Exception {
    List<String> words = new ArrayList<>(flags);
    words.addAll(List.of("--id", id, "--members", members(), "--address", address(id)));
    words.addAll(List.of("--http", "127.0.0.1:" + FreePorts.next(), "--stop-delay-ms", "0"));
    words.addAll(List.of("--data", data(id).toString()));
    Program<? extends ServerApplication> own = isWitness(id) ? new WitnessProgram() : program;
    int exitCode =
        ServerMain.run(
            own,
            words.toArray(String[]::new),
            Map.of(),
            new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8),
            System.err,
            configured -> {
              configure(configured.options().raft(), configured.options().peers());
              configured.options().library().multiRaft().setZone(zone(id));
              servers.put(id, RaftServer.create(configured.options(), configured.application()));
              return null;
            });
    assertThat(exitCode).isZero();
    RaftServer server = result(servers.get(id).start());
    return new Running(new Http(server.httpPort()), () -> servers.remove(id).stop());
  }

  @Override
  Map<String, RaftNode> replicas() {
    Map<String, RaftNode> nodes = new TreeMap<>();
    servers.forEach((id, server) -> nodes.put(id, server.node()));
    nodes.keySet().removeIf(this::isWitness);
    return nodes;
  }
}
