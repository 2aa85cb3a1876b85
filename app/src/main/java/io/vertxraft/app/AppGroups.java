package io.vertxraft.app;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostClient;
import io.vertxraft.SessionOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.app.impl.client.ModelClient;
import io.vertxraft.app.impl.client.Subscriptions;
import io.vertxraft.app.impl.member.HostedModels;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.grpc.GrpcClientChannel;
import io.vertxraft.grpc.GrpcClientChannelOptions;
import java.util.Objects;
import java.util.function.Function;

/**
 * The typed calls of many groups that run the same model, such as one group per tenant.
 *
 * <pre>{@code
 * RaftHost host =
 *     RaftHost.create(vertx, options, storage, transport, AppGroups.stateMachines(vertx, BANK));
 * AppGroups banks = AppGroups.of(vertx, BANK, host);
 * banks.group("t42").apply(new Deposit("a", 5));
 * }</pre>
 *
 * <p>All methods are thread-safe. The factories throw {@link IllegalArgumentException} if the model
 * is incomplete.
 */
public final class AppGroups {
  private final Vertx vertx;
  private final Model<?> model;
  private final RaftHostClient client;
  private final Subscriptions subscriptions = new Subscriptions();

  private AppGroups(Vertx vertx, Model<?> model, RaftHostClient client) {
    this.vertx = Objects.requireNonNull(vertx, "vertx");
    this.model = model;
    this.client = Objects.requireNonNull(client, "client");
  }

  /**
   * Returns the state machine factory of a host whose groups run a model. All groups share four
   * threads for snapshots and checksums, which are released with the calling verticle or with
   * Vert.x.
   */
  public static Function<String, StateMachine> stateMachines(Vertx vertx, RaftModel<?> model) {
    return new HostedModels(vertx, Model.of(model));
  }

  /** Returns the typed calls on a host, for the groups of all nodes. */
  public static AppGroups of(Vertx vertx, RaftModel<?> model, RaftHost host) {
    return new AppGroups(vertx, Model.of(model), host.client(new SessionOptions()));
  }

  /** Returns the typed calls of a client, which {@link #close} closes. */
  public static AppGroups of(Vertx vertx, RaftModel<?> model, RaftHostClient client) {
    return new AppGroups(vertx, Model.of(model), client);
  }

  /**
   * Connects to a cluster from a process that is not a host. The hosts must have {@code
   * serveClients} enabled. For TLS, another cluster id or other timeouts, create a {@link
   * RaftHostClient} and call {@link #of(Vertx, RaftModel, RaftHostClient)}.
   *
   * @param seeds some of the nodes, such as {@code n1=10.0.0.1:7101,n2=10.0.0.2:7101}
   * @throws IllegalArgumentException if the seeds do not have this form
   */
  public static AppGroups connect(Vertx vertx, RaftModel<?> model, String seeds) {
    Model<?> definition = Model.of(model);
    GrpcClientChannel channel =
        GrpcClientChannel.create(
            vertx, new GrpcClientChannelOptions(new JsonObject().put("members", seeds)));
    return new AppGroups(
        vertx, definition, RaftHostClient.create(vertx, new SessionOptions(), channel));
  }

  /**
   * Returns the calls of a group; see {@link RaftHostClient#group}. Their session closes when it is
   * idle, which calls the model's {@linkplain RaftModel#onSessionEnd handler}. Use {@link #session}
   * for writes whose effect lasts as long as their session.
   *
   * @throws IllegalArgumentException if the id is not a valid group id
   */
  public AppClient group(String groupId) {
    RaftClient group = client.group(groupId);
    return new ModelClient(vertx, model, group, group, group::close, subscriptions.of(groupId));
  }

  /**
   * Opens a session in a group, and returns calls whose writes use it. It stays open until it is
   * closed or expires, and is not replaced. Its keep-alives wake the group.
   *
   * @throws IllegalArgumentException if the id or an option is invalid
   */
  public Future<RemoteApp> session(String groupId, SessionOptions options) {
    RaftClient group = client.group(groupId);
    return group
        .session(options)
        .map(
            session ->
                new ModelClient(
                    vertx, model, group, session, session::close, subscriptions.of(groupId)));
  }

  /** Waits for the calls in flight, then closes the client, but not its host. Idempotent. */
  public Future<Void> close() {
    return client.close();
  }
}
