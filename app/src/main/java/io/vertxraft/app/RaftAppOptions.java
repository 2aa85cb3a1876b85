package io.vertxraft.app;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftOptions;
import io.vertxraft.SessionOptions;
import io.vertxraft.app.impl.member.AppMember;
import io.vertxraft.app.impl.member.AppOptionSources;
import io.vertxraft.grpc.GrpcTransportOptions;
import io.vertxraft.impl.options.OptionLoader;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.metrics.RaftMetricsOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The configuration of a {@link RaftApp}, or of one node of {@link AppGroups}.
 *
 * <pre>{@code
 * {"nodeId": "n1", "members": "n1=10.0.0.1:7101,n2=10.0.0.2:7101,n3=10.0.0.3:7101",
 *  "data": "data/n1", "console": 8080}
 * }</pre>
 *
 * <p>Reading is strict: an unknown key or an unreadable value is an error. The environment variable
 * of an option is its path with the prefix {@code RAFT_}, such as {@code RAFT_NODE_ID} or {@code
 * RAFT_CONSOLE_PORT}. Another variable with that prefix is an error if it resembles an option or
 * concerns security, and is logged otherwise.
 */
public class RaftAppOptions {
  private RaftOptions raft = new RaftOptions();
  private String data;
  private boolean temporary;
  private AppConsoleOptions console;
  private LevelDbOptions storage = new LevelDbOptions();
  private GrpcTransportOptions transport = new GrpcTransportOptions();
  private SessionOptions client = new SessionOptions();
  private RaftMetricsOptions metrics = new RaftMetricsOptions();
  private RaftHostOptions multiRaft;

  /**
   * Creates options without {@code nodeId}, {@code members} and {@code data}, which are required.
   */
  public RaftAppOptions() {}

  /** Copies options. */
  public RaftAppOptions(RaftAppOptions other) {
    raft = new RaftOptions(other.raft);
    data = other.data;
    temporary = other.temporary;
    console = other.console == null ? null : new AppConsoleOptions(other.console);
    storage = new LevelDbOptions(other.storage);
    transport = new GrpcTransportOptions(other.transport);
    client = new SessionOptions(other.client);
    metrics = new RaftMetricsOptions(other.metrics);
    multiRaft = other.multiRaft == null ? null : new RaftHostOptions(other.multiRaft);
  }

  /**
   * Reads options from JSON alone, without the environment.
   *
   * @throws IllegalArgumentException with the key, the problem and the remedy
   */
  public RaftAppOptions(JsonObject json) {
    this(AppOptionSources.loader().add(json));
  }

  private RaftAppOptions(OptionLoader given) {
    JsonObject json = given.toJson();
    JsonObject none = new JsonObject();
    raft = new RaftOptions(json.getJsonObject("raft", none));
    data = json.getString("data");
    temporary = json.getBoolean("temporary", false);
    console =
        json.containsKey("console") ? new AppConsoleOptions(json.getJsonObject("console")) : null;
    storage = new LevelDbOptions(json.getJsonObject("storage", none));
    transport = new GrpcTransportOptions(json.getJsonObject("transport", none));
    client = new SessionOptions(json.getJsonObject("client", none));
    metrics = new RaftMetricsOptions(json.getJsonObject("metrics", none));
    multiRaft =
        json.containsKey("multiRaft") ? new RaftHostOptions(json.getJsonObject("multiRaft")) : null;
  }

  /**
   * Reads a JSON or properties file, and then the environment, which overrides it. Blocks.
   *
   * @throws IllegalArgumentException with the source, the problem and the remedy
   */
  public static RaftAppOptions load(Path file) {
    return new RaftAppOptions(
        AppOptionSources.loader().addFile(file).addEnvironment(System.getenv()));
  }

  /**
   * Reads a deployment's configuration, then the file that {@code RAFT_CONFIG} names, then the
   * environment. Blocks.
   */
  static RaftAppOptions ofDeployment(JsonObject config, Map<String, String> environment) {
    return new RaftAppOptions(
        AppOptionSources.addEnvironment(AppOptionSources.loader().add(config), environment));
  }

  /** Returns the JSON form that {@link #RaftAppOptions(JsonObject)} reads. */
  public JsonObject toJson() {
    JsonObject json =
        new JsonObject()
            .put("raft", raft.toJson())
            .put("data", data)
            .put("temporary", temporary)
            .put("console", console == null ? null : console.toJson())
            .put("storage", storage.toJson())
            .put("transport", transport.toJson())
            .put("client", client.toJson())
            .put("metrics", metrics.toJson())
            .put("multiRaft", multiRaft == null ? null : multiRaft.toJson());
    json.getMap().values().removeIf(Objects::isNull);
    return json;
  }

  /**
   * Validates every option.
   *
   * @return this
   * @throws IllegalArgumentException with the missing options, or the first invalid one
   */
  public RaftAppOptions validate() {
    return validate(true);
  }

  RaftAppOptions validate(boolean needsData) {
    if (temporary) {
      requireNoPlace(needsData);
    } else {
      requirePlace(needsData);
    }
    if (storage.getDirectory() != null) {
      throw new IllegalArgumentException("storage.directory is set: use the option data instead");
    }
    (temporary ? AppMember.alone(raft) : raft).validate();
    transport.validate();
    client.validate();
    metrics.validate();
    if (console != null) {
      console.validate();
    }
    if (multiRaft != null) {
      requireOnlyLimits(multiRaft.toJson());
    }
    return this;
  }

  private void requirePlace(boolean needsData) {
    List<String> missing = new ArrayList<>();
    if (raft.getNodeId() == null) {
      missing.add("nodeId");
    }
    if (raft.getMembers().isEmpty()) {
      missing.add("members");
    }
    if (needsData && (data == null || data.isBlank())) {
      missing.add("data");
    }
    if (!missing.isEmpty()) {
      throw new IllegalArgumentException(
          format(
              "the configuration lacks %s; a complete one is {\"nodeId\": \"n1\", \"members\":"
                  + " \"n1=host1:7101,n2=host2:7101,n3=host3:7101\", \"data\": \"data/n1\"}, or the"
                  + " variables RAFT_NODE_ID, RAFT_MEMBERS and RAFT_DATA%s",
              String.join(" and ", missing),
              missing.size() == 3
                  ? ". To test a RaftApp with data that is deleted when it stops, set temporary=true"
                      + " or RAFT_TEMPORARY=true instead"
                  : ""));
    }
  }

  /** A leftover setting must not turn a configured member into one that deletes its data. */
  private void requireNoPlace(boolean needsData) {
    if (raft.getNodeId() != null || !raft.getMembers().isEmpty() || data != null || !needsData) {
      throw new IllegalArgumentException(
          "temporary is true, but nodeId, members, data or a storage is given too: remove"
              + " temporary to keep the data, or remove the others to delete it at every stop");
    }
  }

  private static void requireOnlyLimits(JsonObject host) {
    JsonObject defaults = new RaftHostOptions().toJson();
    for (String key : List.of("clusterId", "nodeId", "nodes", "groupDefaults")) {
      if (!Objects.equals(host.getValue(key), defaults.getValue(key))) {
        throw new IllegalArgumentException(
            format(
                "multiRaft.%s is set: use clusterId, nodeId, members and the other options at the"
                    + " top level instead",
                key));
      }
    }
  }

  /** Returns the options of the member. In JSON they may also be written at the top level. */
  public RaftOptions getRaft() {
    return raft;
  }

  /** Sets {@link #getRaft()}. */
  public RaftAppOptions setRaft(RaftOptions raft) {
    this.raft = Objects.requireNonNull(raft, "raft");
    return this;
  }

  /** Returns the data directory, which is created if missing. Each member needs its own. */
  public String getData() {
    return data;
  }

  /** Sets {@link #getData()}. */
  public RaftAppOptions setData(String data) {
    this.data = data;
    return this;
  }

  /**
   * Returns whether a {@link RaftApp} runs as a single member without a peer port, whose data is
   * deleted when it stops. This is for tests, and excludes {@code nodeId}, {@code members} and
   * {@code data}. False by default.
   */
  public boolean isTemporary() {
    return temporary;
  }

  /** Sets {@link #isTemporary()}. */
  public RaftAppOptions setTemporary(boolean temporary) {
    this.temporary = temporary;
    return this;
  }

  /** Returns the options of the HTTP server, or null for none. */
  public AppConsoleOptions getConsole() {
    return console;
  }

  /** Sets {@link #getConsole()}. */
  public RaftAppOptions setConsole(AppConsoleOptions console) {
    this.console = console;
    return this;
  }

  /** Returns the options of the storage, whose directory is {@link #getData()}. */
  public LevelDbOptions getStorage() {
    return storage;
  }

  /** Sets {@link #getStorage()}. */
  public RaftAppOptions setStorage(LevelDbOptions storage) {
    this.storage = Objects.requireNonNull(storage, "storage");
    return this;
  }

  /** Returns the options of the peer port, such as TLS and {@code serveClients}. */
  public GrpcTransportOptions getTransport() {
    return transport;
  }

  /** Sets {@link #getTransport()}. */
  public RaftAppOptions setTransport(GrpcTransportOptions transport) {
    this.transport = Objects.requireNonNull(transport, "transport");
    return this;
  }

  /** Returns the timeouts and limits of this member's own calls. */
  public SessionOptions getClient() {
    return client;
  }

  /** Sets {@link #getClient()}. */
  public RaftAppOptions setClient(SessionOptions client) {
    this.client = Objects.requireNonNull(client, "client");
    return this;
  }

  /** Returns the options of the metrics. */
  public RaftMetricsOptions getMetrics() {
    return metrics;
  }

  /** Sets {@link #getMetrics()}. */
  public RaftAppOptions setMetrics(RaftMetricsOptions metrics) {
    this.metrics = Objects.requireNonNull(metrics, "metrics");
    return this;
  }

  /**
   * Returns the limits of a node of {@link AppGroups}, or null for the defaults. Its ids, its nodes
   * and the defaults of its groups come from {@link #getRaft()}.
   */
  public RaftHostOptions getMultiRaft() {
    return multiRaft;
  }

  /** Sets {@link #getMultiRaft()}. */
  public RaftAppOptions setMultiRaft(RaftHostOptions multiRaft) {
    this.multiRaft = multiRaft;
    return this;
  }
}
