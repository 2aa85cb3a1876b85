package io.vertxraft.examples.demo;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftNode;
import io.vertxraft.console.ConsoleAction;
import io.vertxraft.console.RaftConsole;
import io.vertxraft.console.RaftConsoleBuilder;
import io.vertxraft.console.RaftConsoleOptions;
import io.vertxraft.console.RaftConsoleServer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Serves the web console on loopback: each running member's view under its id, and the view of any
 * connected member at the root. Confined to the demo's context.
 */
final class ConsoleHost {
  private static final String HOST = "127.0.0.1";

  /** The user name in the audit log. The demo listens only on loopback. */
  static final String WHO = "local user";

  private final Vertx vertx;
  private final DemoCluster cluster;
  private final List<ConsoleAction> actions;
  private final Map<DemoMember, Mount> mounts = new LinkedHashMap<>();
  private RaftConsoleServer server;
  private DemoMember main;

  /** A console and the node instance that it shows. */
  private record Mount(RaftNode node, RaftConsole console) {}

  ConsoleHost(Vertx vertx, DemoCluster cluster, List<ConsoleAction> actions) {
    this.vertx = vertx;
    this.cluster = cluster;
    this.actions = actions;
  }

  /**
   * Starts listening.
   *
   * @param port the port; 0 picks a free one
   */
  Future<Void> listen(int port) {
    server = server(vertx, port);
    return listen(server);
  }

  /** Creates a server on loopback that does not listen yet. */
  static RaftConsoleServer server(Vertx vertx, int port) {
    return RaftConsoleServer.create(vertx, new HttpServerOptions().setHost(HOST).setPort(port));
  }

  /** Starts a server, or fails with the option to change. */
  static Future<Void> listen(RaftConsoleServer server) {
    return server
        .listen()
        .recover(
            cause ->
                Future.failedFuture(
                    new IllegalStateException(
                        cause.getMessage() + ": choose another --port", cause)));
  }

  /** Returns the console's URL. */
  String address() {
    return server.address();
  }

  /** Mounts and unmounts consoles to match the running members. */
  void update() {
    boolean changed = false;
    for (DemoMember gone : List.copyOf(mounts.keySet())) {
      if (!cluster.members().contains(gone)) {
        mounts.remove(gone).console().close();
        server.excuse("/" + gone.id() + "/", gone.id() + " is no longer a member");
        changed = true;
      }
    }
    for (DemoMember member : cluster.members()) {
      Mount mount = mounts.get(member);
      if (mount != null && mount.node() != member.node()) {
        mounts.remove(member).console().close();
        changed = true;
      }
      if (member.node() != null && !mounts.containsKey(member)) {
        mounts.put(member, new Mount(member.node(), console(member.node())));
        changed = true;
      }
    }
    if (main == null || !main.isConnected() || !mounts.containsKey(main)) {
      Optional<DemoMember> next =
          mounts.keySet().stream().filter(DemoMember::isConnected).findAny();
      changed |= next.isPresent() && next.get() != main;
      main = next.orElse(main);
    }
    if (changed) {
      for (DemoMember member : cluster.members()) {
        show("/" + member.id() + "/", mounts.get(member), member.id() + " is down");
      }
      show("/", mounts.get(main), "no member is up and connected");
    }
  }

  private void show(String path, Mount mount, String excuse) {
    if (mount == null) {
      server.excuse(path, excuse);
    } else {
      server.show(path, mount.console());
    }
  }

  private RaftConsole console(RaftNode node) {
    Map<String, String> consoles = new LinkedHashMap<>();
    // Includes members that may be added later.
    DemoCluster.ids().forEach(id -> consoles.put(id, "/" + id + "/"));
    RaftConsoleBuilder builder =
        RaftConsole.builder(vertx, node)
            .options(new RaftConsoleOptions().setMemberConsoles(consoles))
            .showPayloads(ConsoleHost::decode)
            .enableActions((request, action) -> Future.succeededFuture(WHO));
    actions.forEach(builder::action);
    return builder.build();
  }

  private static JsonObject decode(Buffer command) {
    WriteCommand write = WriteCommand.decode(command);
    return new JsonObject().put("run", Long.toHexString(write.runId())).put("write", write.id());
  }

  /** Ends all consoles and stops listening. */
  Future<Void> close() {
    mounts.values().forEach(mount -> mount.console().close());
    mounts.clear();
    return server == null ? Future.succeededFuture() : server.close().otherwiseEmpty();
  }
}
