package io.vertxraft.coordination;

import static io.vertxraft.impl.text.Text.format;
import static java.util.Objects.requireNonNull;

import io.vertx.codegen.annotations.DataObject;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.OverflowPolicy;
import io.vertxraft.RaftOptions;
import io.vertxraft.coordination.impl.client.CoordinationClient;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.host.Surroundings;
import io.vertxraft.coordination.impl.host.Voter;
import io.vertxraft.coordination.impl.host.VoterConsole;
import io.vertxraft.grpc.GrpcClientChannelOptions;
import io.vertxraft.grpc.GrpcTransportOptions;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.options.JvmVariables;
import io.vertxraft.impl.options.NumericOption;
import io.vertxraft.impl.options.OptionLoader;
import io.vertxraft.impl.options.OptionSchema;
import io.vertxraft.impl.options.OptionTable;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.server.impl.config.OptionKeys;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The options of {@link Coordination} and of the cluster manager. Durations are milliseconds. */
@DataObject
public class CoordinationOptions {
  /** The file on the class path that {@link #load()} reads: {@value}. */
  public static final String CONFIG_RESOURCE = "vertx-raft-cluster.json";

  /** The system property that names another file: {@value}. */
  public static final String CONFIG_PROPERTY = "vertx.raft.cluster.config";

  /** Default {@link #getClusterName()}: {@value}. */
  public static final String DEFAULT_CLUSTER_NAME = "default";

  /** Default {@link #getSessionTimeoutMs()}: {@value}. */
  public static final long DEFAULT_SESSION_TIMEOUT_MS = 10_000;

  /** Default {@link #getCallTimeoutMs()}: {@value}. */
  public static final long DEFAULT_CALL_TIMEOUT_MS = 30_000;

  /** Default {@link #getJoinTimeoutMs()}: {@value}. */
  public static final long DEFAULT_JOIN_TIMEOUT_MS = 60_000;

  /** Default {@link #getLeaveTimeoutMs()}: {@value}. */
  public static final long DEFAULT_LEAVE_TIMEOUT_MS = 10_000;

  private static final long DAY_MS = 86_400_000;
  private static final OptionTable TABLE = OptionTable.of(CoordinationOptions.class);
  private static final String CONFIG_VARIABLE = "VERTX_RAFT_CLUSTER_CONFIG";

  /** Finds what makes two names look equal although they are not. */
  private static final Pattern INVISIBLE =
      Pattern.compile("\\p{Cc}|^[\\p{Z}\\p{Cf}]|[\\p{Z}\\p{Cf}]$");

  private CoordinationMode mode = CoordinationMode.PRODUCTION;
  private List<Member> members = new ArrayList<>();
  private String clusterName = DEFAULT_CLUSTER_NAME;
  private String nodeName;

  @NumericOption(min = 100, max = DAY_MS)
  private long sessionTimeoutMs = DEFAULT_SESSION_TIMEOUT_MS;

  @NumericOption(max = DAY_MS)
  private long keepAliveIntervalMs;

  @NumericOption(max = DAY_MS)
  private long stopTimeoutMs;

  @NumericOption(min = 1, max = DAY_MS)
  private long callTimeoutMs = DEFAULT_CALL_TIMEOUT_MS;

  @NumericOption(min = 1, max = DAY_MS)
  private long joinTimeoutMs = DEFAULT_JOIN_TIMEOUT_MS;

  @NumericOption(min = 1, max = DAY_MS)
  private long leaveTimeoutMs = DEFAULT_LEAVE_TIMEOUT_MS;

  private String voterId;
  private String directory;
  private JsonObject console;
  private List<String> serializableClasses = new ArrayList<>();
  private RaftOptions raft = new RaftOptions();
  private GrpcTransportOptions transport = new GrpcTransportOptions();
  private LevelDbOptions storage = new LevelDbOptions();
  private GrpcClientChannelOptions client = new GrpcClientChannelOptions();

  /** Creates options with the defaults. The members must be set. */
  public CoordinationOptions() {}

  /** Copies options. */
  public CoordinationOptions(CoordinationOptions other) {
    mode = other.mode;
    members = new ArrayList<>(other.members);
    clusterName = other.clusterName;
    nodeName = other.nodeName;
    sessionTimeoutMs = other.sessionTimeoutMs;
    keepAliveIntervalMs = other.keepAliveIntervalMs;
    stopTimeoutMs = other.stopTimeoutMs;
    callTimeoutMs = other.callTimeoutMs;
    joinTimeoutMs = other.joinTimeoutMs;
    leaveTimeoutMs = other.leaveTimeoutMs;
    voterId = other.voterId;
    directory = other.directory;
    console = other.console == null ? null : other.console.copy();
    serializableClasses = new ArrayList<>(other.serializableClasses);
    raft = new RaftOptions(other.raft);
    transport = new GrpcTransportOptions(other.transport);
    storage = new LevelDbOptions(other.storage);
    client = new GrpcClientChannelOptions(other.client);
  }

  /**
   * Reads options from JSON; absent properties keep their defaults. {@code nodeId} and {@code data}
   * stand for {@code voterId} and {@code directory}, and the options of {@code raft} may be written
   * at the top level.
   *
   * @throws IllegalArgumentException for an unknown key or a value that cannot be read
   */
  public CoordinationOptions(JsonObject typed) {
    JsonObject json = loader(CoordinationOptions::warn).add(typed).toJson();
    JsonArray listed = json.getJsonArray("members", new JsonArray());
    for (int i = 0; i < listed.size(); i++) {
      members.add(new Member(listed.getJsonObject(i)));
    }
    json.getJsonArray("serializableClasses", new JsonArray())
        .forEach(name -> serializableClasses.add(name.toString()));
    mode = CoordinationMode.valueOf(json.getString("mode", mode.name()));
    clusterName = json.getString("clusterName", clusterName);
    nodeName = json.getString("nodeName", nodeName);
    sessionTimeoutMs = json.getLong("sessionTimeoutMs", sessionTimeoutMs);
    keepAliveIntervalMs = json.getLong("keepAliveIntervalMs", keepAliveIntervalMs);
    stopTimeoutMs = json.getLong("stopTimeoutMs", stopTimeoutMs);
    callTimeoutMs = json.getLong("callTimeoutMs", callTimeoutMs);
    joinTimeoutMs = json.getLong("joinTimeoutMs", joinTimeoutMs);
    leaveTimeoutMs = json.getLong("leaveTimeoutMs", leaveTimeoutMs);
    voterId = json.getString("voterId", voterId);
    directory = json.getString("directory", directory);
    console = json.getJsonObject("console");
    raft = new RaftOptions(json.getJsonObject("raft", new JsonObject()));
    transport = new GrpcTransportOptions(json.getJsonObject("transport", new JsonObject()));
    storage = new LevelDbOptions(json.getJsonObject("storage", new JsonObject()));
    client = new GrpcClientChannelOptions(json.getJsonObject("client", new JsonObject()));
  }

  /**
   * Reads the options from outside the code. System properties ({@code vertx.raft.members})
   * override environment variables ({@code VERTX_RAFT_MEMBERS}), which override the file that
   * {@value #CONFIG_PROPERTY} names, or else {@value #CONFIG_RESOURCE} on the class path. The
   * context class loader is searched first, then those of this library and its callers.
   *
   * <p>With {@code -Dvertx.raft.mode=development} on the command line, the members and the voter of
   * files and variables are omitted.
   *
   * @return the options, not yet validated; empty if there is no such file, variable or property
   * @throws IllegalArgumentException with the source, the problem and the remedy
   */
  public static Optional<CoordinationOptions> load() {
    return load(Surroundings.current());
  }

  static Optional<CoordinationOptions> load(
      Map<String, String> environment, Map<String, String> properties, ClassLoader classPath) {
    return load(new Surroundings(environment, properties, List.of(classPath), Path.of("")));
  }

  static Optional<CoordinationOptions> load(Surroundings process) {
    Map<String, String> environment = process.environment();
    Map<String, String> properties = process.properties();
    OptionLoader given = loader(CoordinationOptions::warn);
    String file = properties.getOrDefault(CONFIG_PROPERTY, "").strip();
    file = file.isEmpty() ? environment.getOrDefault(CONFIG_VARIABLE, "").strip() : file;
    if (file.isEmpty()) {
      Path misplaced = process.directory().resolve(CONFIG_RESOURCE).toAbsolutePath();
      if (!addResource(given, CONFIG_RESOURCE, process) && Files.exists(misplaced)) {
        // Reading it could move an upgraded node into another namespace than its peers.
        warn(
            format(
                "'%s' is not on the class path, and therefore unused: name it in %s",
                misplaced, CONFIG_VARIABLE));
      }
    } else if (Files.exists(Path.of(file))) {
      given.addFile(Path.of(file));
    } else if (!addResource(given, file, process)) {
      throw new IllegalArgumentException(
          format(
              "configuration file '%s' is neither in the file system nor on the class path: correct"
                  + " %s or %s",
              file, CONFIG_PROPERTY, CONFIG_VARIABLE));
    }
    given.addEnvironment(environment, CONFIG_VARIABLE).addProperties(properties, CONFIG_PROPERTY);

    return given.sources().isEmpty()
        ? Optional.empty()
        : Optional.of(of(given).withModeOfCommandLine(process));
  }

  /** Lets development mode override the voters of files and variables, if a property selects it. */
  private CoordinationOptions withModeOfCommandLine(Surroundings process) {
    OptionLoader stated =
        loader(repeated -> {}).addProperties(process.properties(), CONFIG_PROPERTY);
    if (mode == CoordinationMode.DEVELOPMENT
        && stated.origin("mode") != null
        && !JvmVariables.setProperty(process.environment(), "vertx.raft.mode")
        && Stream.of("members", "voterId", "directory")
            .map(stated::origin)
            .allMatch(Objects::isNull)) {
      members.clear();
      voterId = null;
      directory = null;
    }
    return this;
  }

  private static boolean addResource(OptionLoader given, String name, Surroundings process) {
    return process.loaders().stream().anyMatch(loader -> given.addResource(name, loader));
  }

  private static CoordinationOptions of(OptionLoader given) {
    CoordinationOptions options = new CoordinationOptions(given.toJson());
    Path data = given.path("data");
    Path storage = given.path("storage.directory");
    options.directory = data == null ? null : data.toString();
    options.storage.setDirectory(storage == null ? null : storage.toString());
    for (String name : options.overridden()) {
      String origin = given.origin(name);
      if (origin != null) {
        warn(format("%s sets %s, which coordination overrides: remove it", origin, name));
      }
    }
    if (options.console != null && options.voterId == null) {
      warn("console is unused, because this process hosts no voter: remove it, or set nodeId");
    }
    return options;
  }

  /** Returns the nested options whose values {@link Voter} replaces. */
  private List<String> overridden() {
    Map<String, Boolean> differs =
        Map.of(
            "raft.nodeId",
            !Objects.equals(raft.getNodeId(), voterId),
            "raft.members",
            !raft.getMembers().isEmpty() && !raft.getMembers().equals(members),
            "raft.sessions.overflowPolicy",
            raft.getSessions().getOverflowPolicy() != OverflowPolicy.REJECT,
            "transport.serveClients",
            !transport.isServeClients(),
            "storage.directory",
            directory != null);
    return differs.keySet().stream().filter(differs::get).sorted().toList();
  }

  private static OptionLoader loader(Consumer<String> warnings) {
    OptionSchema schema =
        VoterConsole.addTo(
                OptionKeys.addProtection(OptionSchema.of(CoordinationOptions.class, "raft")))
            .alias("nodeId", "voterId")
            .alias("data", "directory")
            .verbatim("clusterName")
            .selector("clusterName", "cluster", "namespace")
            .selector("groupId", "group")
            .selector("cluster.config", "config", "configuration", "conf");
    return new OptionLoader(schema, "VERTX_RAFT_", warnings);
  }

  private static void warn(String message) {
    Logs.of(CoordinationOptions.class).log(System.Logger.Level.WARNING, message);
  }

  /** Returns the JSON form, including the passwords of key stores. */
  public JsonObject toJson() {
    return toJsonWithoutNested()
        .put("console", console == null ? null : console.copy())
        .put("raft", raft.toJson())
        .put("transport", transport.toJson())
        .put("storage", storage.toJson())
        .put("client", client.toJson());
  }

  private JsonObject toJsonWithoutNested() {
    JsonArray listed = new JsonArray();
    members.forEach(member -> listed.add(member.toJson()));
    return new JsonObject()
        .put("mode", mode.name())
        .put("members", listed)
        .put("serializableClasses", new JsonArray(new ArrayList<>(serializableClasses)))
        .put("clusterName", clusterName)
        .put("nodeName", nodeName)
        .put("sessionTimeoutMs", sessionTimeoutMs)
        .put("keepAliveIntervalMs", keepAliveIntervalMs)
        .put("stopTimeoutMs", stopTimeoutMs)
        .put("callTimeoutMs", callTimeoutMs)
        .put("joinTimeoutMs", joinTimeoutMs)
        .put("leaveTimeoutMs", leaveTimeoutMs)
        .put("voterId", voterId)
        .put("directory", directory);
  }

  /**
   * Checks every option and how they fit together.
   *
   * @return this
   * @throws IllegalArgumentException with the option, its value and the remedy
   */
  public CoordinationOptions validate() {
    if (mode == CoordinationMode.PRODUCTION && members.isEmpty()) {
      throw new IllegalArgumentException(
          format(
              "no members: name the voters in the options, in %s on the class path, or as"
                  + " VERTX_RAFT_MEMBERS=n1=host1:7101,n2=host2:7101,n3=host3:7101. For a single"
                  + " process whose locks exclude no other, set VERTX_RAFT_MODE=development instead",
              CONFIG_RESOURCE));
    }
    validateClusterName();
    try {
      new Op.Hello(clusterName, "", nodeName == null ? "" : nodeName, false).check();
    } catch (CoordinationException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
    TABLE.validate(this);
    requireShare("keepAliveIntervalMs", keepAliveIntervalMs, 3, "a third");
    requireShare("stopTimeoutMs", stopTimeoutMs, 2, "half");
    if (mode == CoordinationMode.DEVELOPMENT) {
      requireNoVoters();
      return this;
    }
    if (voterId != null) {
      validateVoter();
    } else if (directory != null) {
      throw new IllegalArgumentException(
          "directory is set, but voterId is not: name the voter that this process hosts");
    }
    if (transport.isTls() && !transport.isTlsOptional() && !Voter.channelOptions(this).isTls()) {
      throw new IllegalArgumentException(
          "transport uses TLS, but client does not: set certs, or give client the trustOptions and a"
              + " certificate that names no voter");
    }
    Voter.channelOptions(this).validate();
    return this;
  }

  /** A leftover setting must not give a node of a cluster locks of its own. */
  private void requireNoVoters() {
    if (!members.isEmpty() || voterId != null || directory != null) {
      throw new IllegalArgumentException(
          "mode is DEVELOPMENT, whose locks exclude no other process, but members, nodeId or data is"
              + " given too: remove the mode to use the voters. To override a file or variable for a"
              + " test, pass -Dvertx.raft.mode=development on the command line");
    }
  }

  /** Stripping the name would move an upgraded node into another namespace than its peers. */
  private void validateClusterName() {
    if (clusterName == null || clusterName.isBlank()) {
      throw new IllegalArgumentException("clusterName is empty: set a name, or keep the default");
    }
    Matcher invisible = INVISIBLE.matcher(clusterName);
    if (invisible.find()) {
      throw new IllegalArgumentException(
          format(
              "clusterName is '%s', whose invisible character would select a separate namespace"
                  + " with its own locks: remove it, and save files of variables with LF line ends",
              invisible.replaceAll(found -> format("<U+%04X>", found.group().codePointAt(0)))));
    }
  }

  private void requireShare(String name, long value, int parts, String share) {
    if (value > sessionTimeoutMs / parts) {
      throw new IllegalArgumentException(
          format(
              "%s is %d, but may be at most %d: %s of sessionTimeoutMs",
              name, value, sessionTimeoutMs / parts, share));
    }
  }

  private void validateVoter() {
    List<String> ids = members.stream().map(Member::getNodeId).toList();
    if (!ids.contains(voterId) && raft.getAddress() == null && raft.getAddressPattern() == null) {
      throw new IllegalArgumentException(
          format(
              "voter '%s' is not one of the members %s: correct it, or set raft.address to join",
              voterId, String.join(", ", ids)));
    }
    if ((directory == null || directory.isBlank()) && storage.getDirectory() == null) {
      throw new IllegalArgumentException(
          format(
              "voter '%s' needs a directory: one that forgets its vote breaks the group", voterId));
    }
    String tooShort = CoordinationClient.whyTooShort(sessionTimeoutMs, raft.getElectionTimeoutMs());
    if (tooShort != null) {
      throw new IllegalArgumentException(tooShort);
    }
    Voter.raftOptions(this).validate();
    Voter.transportOptions(transport, raft).validate();
    Voter.storageOptions(this).validate();
    if (console != null) {
      VoterConsole.validate(console);
    }
  }

  /** Returns the mode, by default {@code PRODUCTION}. */
  public CoordinationMode getMode() {
    return mode;
  }

  /** Sets {@link #getMode()}. */
  public CoordinationOptions setMode(CoordinationMode mode) {
    this.mode = requireNonNull(mode, "mode");
    return this;
  }

  /** Adds one of the {@linkplain #getMembers() members}. */
  public CoordinationOptions addMember(Member member) {
    members.add(requireNonNull(member, "member"));
    return this;
  }

  /** Returns the initial voters; for a client, the addresses at which it finds the group. */
  public List<Member> getMembers() {
    return members;
  }

  /** Sets {@link #getMembers()}. */
  public CoordinationOptions setMembers(List<Member> members) {
    this.members = new ArrayList<>(members);
    return this;
  }

  /**
   * Returns the namespace, so that several clusters can share one group. It may not contain control
   * characters, or begin or end with whitespace.
   */
  public String getClusterName() {
    return clusterName;
  }

  /** Sets {@link #getClusterName()}. */
  public CoordinationOptions setClusterName(String clusterName) {
    this.clusterName = clusterName;
    return this;
  }

  /** Returns the name shown in the console and in messages; null means the host's name. */
  public String getNodeName() {
    return nodeName;
  }

  /** Sets {@link #getNodeName()}. */
  public CoordinationOptions setNodeName(String nodeName) {
    this.nodeName = nodeName;
    return this;
  }

  /** Returns how long a silent node keeps what it holds; at least three election timeouts. */
  public long getSessionTimeoutMs() {
    return sessionTimeoutMs;
  }

  /** Sets {@link #getSessionTimeoutMs()}. */
  public CoordinationOptions setSessionTimeoutMs(long sessionTimeoutMs) {
    this.sessionTimeoutMs = sessionTimeoutMs;
    return this;
  }

  /**
   * Returns the time between keep-alives: at most a third of the session timeout; 0 means a sixth.
   */
  public long getKeepAliveIntervalMs() {
    return keepAliveIntervalMs;
  }

  /** Sets {@link #getKeepAliveIntervalMs()}. */
  public CoordinationOptions setKeepAliveIntervalMs(long keepAliveIntervalMs) {
    this.keepAliveIntervalMs = keepAliveIntervalMs;
    return this;
  }

  /**
   * Returns the time that work has to stop before its successor may start, if its node is cut off
   * or its verticle is undeployed: at most half the session timeout; 0 means 30 percent.
   */
  public long getStopTimeoutMs() {
    return stopTimeoutMs;
  }

  /** Sets {@link #getStopTimeoutMs()}. */
  public CoordinationOptions setStopTimeoutMs(long stopTimeoutMs) {
    this.stopTimeoutMs = stopTimeoutMs;
    return this;
  }

  /** Returns the timeout of a call on a map or counter, including all retries. */
  public long getCallTimeoutMs() {
    return callTimeoutMs;
  }

  /** Sets {@link #getCallTimeoutMs()}. */
  public CoordinationOptions setCallTimeoutMs(long callTimeoutMs) {
    this.callTimeoutMs = callTimeoutMs;
    return this;
  }

  /** Returns the longest wait for the group at the start. */
  public long getJoinTimeoutMs() {
    return joinTimeoutMs;
  }

  /** Sets {@link #getJoinTimeoutMs()}. */
  public CoordinationOptions setJoinTimeoutMs(long joinTimeoutMs) {
    this.joinTimeoutMs = joinTimeoutMs;
    return this;
  }

  /** Returns the longest wait for the group when closing. */
  public long getLeaveTimeoutMs() {
    return leaveTimeoutMs;
  }

  /** Sets {@link #getLeaveTimeoutMs()}. */
  public CoordinationOptions setLeaveTimeoutMs(long leaveTimeoutMs) {
    this.leaveTimeoutMs = leaveTimeoutMs;
    return this;
  }

  /** Returns the id of the voter that this process hosts, or null for a client only. */
  public String getVoterId() {
    return voterId;
  }

  /** Sets {@link #getVoterId()}. */
  public CoordinationOptions setVoterId(String voterId) {
    this.voterId = voterId;
    return this;
  }

  /** Returns the voter's data directory. */
  public String getDirectory() {
    return directory;
  }

  /** Sets {@link #getDirectory()}. */
  public CoordinationOptions setDirectory(String directory) {
    this.directory = directory;
    return this;
  }

  /**
   * Returns the voter's operations port in the JSON form of {@code AppConsoleOptions}, or null for
   * none. It needs the optional dependency {@code io.vertxraft:vertx-raft}.
   */
  public JsonObject getConsole() {
    return console;
  }

  /** Sets {@link #getConsole()}. */
  public CoordinationOptions setConsole(JsonObject console) {
    this.console = console;
    return this;
  }

  /**
   * Returns the Java classes that the cluster manager may deserialize from an {@code AsyncMap}, in
   * addition to those that the event bus allows.
   */
  public List<String> getSerializableClasses() {
    return serializableClasses;
  }

  /** Sets {@link #getSerializableClasses()}. */
  public CoordinationOptions setSerializableClasses(List<String> serializableClasses) {
    this.serializableClasses = new ArrayList<>(serializableClasses);
    return this;
  }

  /**
   * Returns the voter's options, without its id and the members. Clients use their {@code
   * clusterId} and {@code groupId} too.
   */
  public RaftOptions getRaft() {
    return raft;
  }

  /** Sets {@link #getRaft()}. */
  public CoordinationOptions setRaft(RaftOptions raft) {
    this.raft = requireNonNull(raft, "raft");
    return this;
  }

  /** Returns the options of the voter's transport, including its TLS. */
  public GrpcTransportOptions getTransport() {
    return transport;
  }

  /** Sets {@link #getTransport()}. */
  public CoordinationOptions setTransport(GrpcTransportOptions transport) {
    this.transport = requireNonNull(transport, "transport");
    return this;
  }

  /** Returns the options of the voter's storage. */
  public LevelDbOptions getStorage() {
    return storage;
  }

  /** Sets {@link #getStorage()}. */
  public CoordinationOptions setStorage(LevelDbOptions storage) {
    this.storage = requireNonNull(storage, "storage");
    return this;
  }

  /** Returns the options of the connections to the voters, including their TLS. */
  public GrpcClientChannelOptions getClient() {
    return client;
  }

  /** Sets {@link #getClient()}. */
  public CoordinationOptions setClient(GrpcClientChannelOptions client) {
    this.client = requireNonNull(client, "client");
    return this;
  }

  /** Returns the options as JSON, without the nested ones, which may contain passwords. */
  @Override
  public String toString() {
    return toJsonWithoutNested().encode();
  }
}
