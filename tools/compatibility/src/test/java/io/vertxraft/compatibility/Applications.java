package io.vertxraft.compatibility;

import static io.vertxraft.compatibility.Calls.result;

import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftNode;
import io.vertxraft.SessionOptions;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.grpc.GrpcClientChannelOptions;
import java.net.URI;
import java.util.Map;
import java.util.TreeMap;

/** Members that run a model in a {@link RaftApp}. */
abstract class Applications extends Cluster {
  final Map<String, RaftApp<?>> apps = new TreeMap<>();
  private final RaftModel<?> model;

  Applications(String folder, RaftModel<?> model) {
    super(folder);
    this.model = model;
  }

  /** Returns the model with which a member starts next. */
  RaftModel<?> model(String id) {
    return model;
  }

  @Override
  final Running launch(String id) throws Exception {
    RaftAppOptions options =
        new RaftAppOptions(
            JsonObject.of("nodeId", id, "members", members(), "data", data(id).toString())
                .put("console", JsonObject.of("port", 0, "actions", true, "rows", true)));
    options.getTransport().setServeClients(true);
    configure(options.getRaft(), options.getTransport());
    RaftApp<?> app = new RaftApp<>(model(id), options);
    String deployment = result(vertx.deployVerticle(app));
    apps.put(id, app);
    return new Running(
        new Http(URI.create(app.consoleUrl()).getPort()), () -> vertx.undeploy(deployment));
  }

  @Override
  final Map<String, RaftNode> replicas() {
    Map<String, RaftNode> nodes = new TreeMap<>();
    apps.forEach((id, app) -> nodes.put(id, app.node()));
    return nodes;
  }

  /** Returns a remote client, because a member's own one ends its session when the member stops. */
  final AppClient connect() {
    return RaftApp.connect(
        vertx,
        model,
        new GrpcClientChannelOptions(JsonObject.of("members", members())),
        new SessionOptions().setKeptMs(Sessions.KEPT_MS));
  }

  /** Applies a write in a new session, and returns that. */
  final JsonObject applyInSession(String tag, JsonObject write) {
    RaftNode node = apps.get("n1").node();
    JsonObject session = Sessions.open(node);
    Sessions.apply(node, session, new Frame(0, tag, write.toBuffer()).toBuffer());
    return session;
  }
}
