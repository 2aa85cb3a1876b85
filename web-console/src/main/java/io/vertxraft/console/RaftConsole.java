package io.vertxraft.console;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.Router;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftNode;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * A live web page and JSON API for a Raft group. It is read-only unless actions are enabled.
 *
 * <pre>{@code
 * router.route("/raft/*").subRouter(RaftConsole.create(vertx, node).router());
 * }</pre>
 *
 * <p>The console reads the local node's status and events, and polls the other members over the
 * Raft transport. Without viewers it polls at a quarter of the rate, or not at all if {@link
 * RaftConsoleOptions#isRecordAlways()} is false. Beyond loopback, it needs {@link
 * RaftConsoleBuilder#accessControl}, the application's authentication handlers in front of it, or
 * {@link RaftConsoleBuilder#unprotected}.
 *
 * <p>All methods may be called from any thread.
 */
public interface RaftConsole {
  /** Creates a console with default options. */
  static RaftConsole create(Vertx vertx, RaftNode node) {
    return create(vertx, node, new RaftConsoleOptions());
  }

  /**
   * Creates a console, which starts collecting events.
   *
   * @param vertx the Vert.x instance that runs its timers
   * @param node the member whose view is shown; may be started later
   * @param options limits and intervals; copied
   */
  static RaftConsole create(Vertx vertx, RaftNode node, RaftConsoleOptions options) {
    return builder(vertx, node).options(options).build();
  }

  /** Returns a builder for a single-group console with optional features such as actions. */
  static RaftConsoleBuilder builder(Vertx vertx, RaftNode node) {
    return RaftConsoleBuilder.ofNode(vertx, Objects.requireNonNull(node, "node"));
  }

  /**
   * Returns a builder for a multi-group console: a searchable list, unhealthy groups first, with
   * each group's page at {@code groups/{groupId}/}. A group is sampled only after it is opened.
   *
   * @param groups supplies this process's member of each group; called at most once a second, on
   *     any thread, and the result may change. If a group has several, the first is shown
   */
  static RaftConsoleBuilder groups(Vertx vertx, Supplier<? extends Collection<RaftNode>> groups) {
    return RaftConsoleBuilder.ofGroups(vertx, Objects.requireNonNull(groups, "groups"));
  }

  /** Creates a read-only console for a host, with default options. */
  static RaftConsole create(Vertx vertx, RaftHost host) {
    return builder(vertx, host).build();
  }

  /**
   * Returns a builder for the console of a host. It lists the groups of the whole cluster, worst
   * first, and the nodes, without waking a group. Each local replica has its page at {@code
   * groups/{groupId}/}, which is sampled only while it is in use. The application's actions and
   * tables appear on those pages.
   *
   * @param host may be started later
   */
  static RaftConsoleBuilder builder(Vertx vertx, RaftHost host) {
    return RaftConsoleBuilder.ofHost(vertx, Objects.requireNonNull(host, "host"));
  }

  /** Returns the routes, which can be mounted as a sub-router under any path. */
  Router router();

  /**
   * Creates a diagnostic bundle: a zip file with the current status, recorded frames, events,
   * findings and redacted settings. The page can open it offline. The manual describes its format.
   *
   * @param reason why the bundle was created
   * @return a future that fails if the console is closed or is a multi-group console
   */
  Future<Buffer> bundle(String reason);

  /** Writes a {@link #bundle} to a file, or replaces one. Only its owner can read a new file. */
  Future<Void> writeBundle(Path file, String reason);

  /**
   * Ends all streams and timers and unsubscribes from the node's events. The routes stay mounted
   * and respond with 503, and the node keeps running. Called automatically when the verticle that
   * created the console is undeployed or fails to start. Idempotent.
   */
  Future<Void> close();
}
