package io.vertxraft.server.impl.cli;

import static io.vertxraft.server.impl.cli.TextFlags.add;
import static io.vertxraft.server.impl.cli.TextFlags.addPath;

import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.RaftOptions;
import io.vertxraft.grpc.GrpcTransportOptions;
import io.vertxraft.impl.options.OptionSchema;
import io.vertxraft.impl.options.OutsideOptions;
import io.vertxraft.leveldb.StorageEngine;
import io.vertxraft.server.impl.config.Exposure;
import io.vertxraft.server.impl.config.ServerOptions;
import io.vertxraft.spi.GroupIdentity;
import java.nio.file.Path;
import java.util.Locale;
import picocli.CommandLine.Model.CommandSpec;

/** Defines and validates the flags that all servers share. */
public final class ServerArguments {
  private static final String ID = "--id";
  private static final String MEMBERS = "--members";
  private static final String HTTP = "--http";
  private static final String DATA = "--data";
  private static final String STORAGE_ENGINE = "--storage-engine";
  private static final String CLUSTER_ID = "--cluster-id";
  private static final String PRIORITIES = "--priorities";
  private static final String ID_RANGE = "Allowed: 1 to 64 characters of A-Z a-z 0-9 . _ -";

  private ServerArguments() {}

  /** Returns the prefix of a program's environment variables. */
  public static String prefix(Program<?> program) {
    return program.name().toUpperCase(Locale.ROOT).replace('-', '_') + "_";
  }

  /** Returns all options of a program with their descriptions. */
  public static CommandSpec spec(Program<?> program) {
    CommandSpec spec = CommandSpec.create().name(program.name()).mixinStandardHelpOptions(true);
    spec.version(program.name() + " " + version());
    spec.usageMessage()
        .width(100)
        .description(program.description())
        .footer(
            "",
            "Every option can also be set in the environment (--cluster-id as "
                + OutsideOptions.variable(prefix(program), CLUSTER_ID)
                + ") or in",
            "the --config file. Flags override variables, and variables override the file.",
            "",
            "Exit codes: 0 stopped by SIGTERM or SIGINT, 1 could not start, 2 invalid options,",
            "3 heap exhausted.",
            "",
            "Example, to be run on each member with its own --id, --http and --data:",
            "  java -jar "
                + program.name()
                + ".jar --id n1 --http 127.0.0.1:8101 --data data-n1 \\",
            "    --members " + program.exampleMembers());
    addMember(spec);
    addStorage(spec);
    addGroup(spec);
    HttpArguments.addTo(spec);
    PeerArguments.addTo(spec);
    for (Setting setting : Setting.values()) {
      flag(program, setting).addTo(spec);
    }
    program.addFlags(spec);
    return spec;
  }

  private static NumberFlag flag(Program<?> program, Setting setting) {
    NumberFlag flag = setting.flag();
    return setting == Setting.SERVE_CLIENTS && program.servesClientsByDefault()
        ? new NumberFlag(flag.option(), flag.purpose(), 1, flag.min(), flag.max())
        : flag;
  }

  /** Returns the options that can be set in the environment or in a file, with all their names. */
  public static OptionSchema flags(CommandSpec spec) {
    return LibraryNames.addTo(
        spec.options().stream()
            .filter(option -> !option.usageHelp() && !option.versionHelp())
            .map(option -> option.names()[0])
            .filter(flag -> !flag.equals(OutsideOptions.CONFIG))
            .toList());
  }

  /** Adds the options for what a member does with an empty, outdated or diverged state. */
  private static void addPolicies(CommandSpec spec) {
    add(
        spec,
        MemberArguments.BOOTSTRAP,
        "<never|auto>",
        false,
        "With auto, this node requests a new group at every start with an empty --data, which suits"
            + " only tests. With never, it waits for the existing group, for a file named bootstrap"
            + " in --data, or for 'raftctl bootstrap'. Default: never. Allowed: never, auto.");
    add(
        spec,
        MemberArguments.RESTART_CHECK,
        "<best-effort|strict>",
        false,
        "With strict, a starting member counts only once enough voters have answered, so that the"
            + " rollback of one volume loses nothing. A group of three then needs all members for a"
            + " restart. Default: best-effort. Allowed: best-effort, strict.");
    add(
        spec,
        MemberArguments.DIVERGENCE_ACTION,
        "<auto|alarm|isolate>",
        false,
        "What this member does when its state differs from the majority's. With isolate or auto it rejects reads and"
            + " does not lead until it is repaired; with alarm it keeps serving. Default: auto. Allowed: auto, alarm, isolate.");
  }

  /** Adds the options for the member's identity and addresses. */
  private static void addMember(CommandSpec spec) {
    String about =
        "This member's id. It must be listed in --members unless --address is set. No default. ";
    spec.addOption(
        TextFlags.option(ID, "<id>", true, about + ID_RANGE).names(ID, "--node-id").build());
    add(
        spec,
        MEMBERS,
        "<id=host:port,...>",
        true,
        "The initial members and their peer addresses; the same list on every node. Add later"
            + " members with 'raftctl members'. A witness is id=host:port/witness. No default. Allowed ports: 1 to 65535.");
    addPolicies(spec);
    add(
        spec,
        MemberArguments.ADDRESS,
        "<host:port>",
        false,
        "This member's peer address, if --members does not list it. The node then waits"
            + " until 'raftctl members add' adds it. Default: as in --members.");
    add(
        spec,
        MemberArguments.PATTERN,
        "<host:port>",
        false,
        "A template for peer addresses, such as {id}.raft-kv:7101 for a Kubernetes"
            + " headless service; resolved on every connection attempt. --members may then"
            + " list only ids, and --address is not needed. Default: none.");
    add(
        spec,
        HTTP,
        "<host:port>",
        true,
        "The listen address for clients. Unless it is a loopback address, it"
            + " needs --credentials and --certs, or --unprotected. No default. Allowed ports: 1 to 65535.");
    addPath(
        spec,
        DATA,
        "<directory>",
        true,
        "The data directory; created if absent. It is permanently bound to this member."
            + " No default.");
    addPath(
        spec,
        OutsideOptions.CONFIG,
        "<file>",
        false,
        "A JSON or properties file with options. Its keys are the flag names without the"
            + " leading dashes. Default: none.");
  }

  private static void addStorage(CommandSpec spec) {
    add(
        spec,
        STORAGE_ENGINE,
        "<auto|native|java>",
        false,
        "The LevelDB implementation; it can change at any restart. auto uses the native library"
            + " on Linux x86 if it works. Only java survives a disk that another program fills"
            + " suddenly."
            + " Default: auto. Allowed: auto, native, java.");
  }

  /** Adds the options for the cluster id and priorities. */
  private static void addGroup(CommandSpec spec) {
    add(
        spec,
        CLUSTER_ID,
        "<id>",
        false,
        String.format(
            Locale.ROOT,
            "Members of other clusters are refused. Default: %s. %s",
            RaftOptions.DEFAULT_CLUSTER_ID,
            ID_RANGE));
    add(
        spec,
        PRIORITIES,
        "<id=n,...>",
        false,
        "Leader election priorities, identical on every member: the available member"
            + " with the highest priority"
            + String.format(
                Locale.ROOT,
                " leads, and 0 never leads. Default: %d for each member. Allowed: 0 to %d, not all 0.",
                Member.DEFAULT_PRIORITY,
                Member.PRIORITY_MAX));
  }

  private static String version() {
    String version = ServerArguments.class.getPackage().getImplementationVersion();
    return version == null ? "(not packaged)" : version;
  }

  /**
   * A server as its command line describes it.
   *
   * @param options the shared options
   * @param application the result of the program's own flags
   */
  public record Configured<A>(ServerOptions options, A application) {}

  /**
   * Reads the shared flags, and then those of the program.
   *
   * @throws IllegalArgumentException naming the option, its value and what is allowed
   */
  public static <A> Configured<A> parse(Program<A> program, GivenOptions given) {
    RaftOptions raft = raft(given);
    HostAndPort http = HostAndPort.parse(HTTP, given.text(HTTP, "").strip());
    GrpcTransportOptions peers =
        PeerArguments.parse(given)
            .setSnapshotBytesPerSecondMax(snapshotRate(given))
            .setUnprotected(Setting.UNPROTECTED.flag().valueIn(given) == 1)
            .setServeClients(flag(program, Setting.SERVE_CLIENTS).valueIn(given) == 1);
    PeerArguments.requireFree(http, peers, raft.getNodeId(), raft.getMembers());
    ServerOptions options =
        new ServerOptions(
            raft,
            directory(given),
            StorageEngine.parse(STORAGE_ENGINE, given.text(STORAGE_ENGINE, "auto")),
            peers,
            HttpArguments.parse(http, given)
                .withCerts(peers.getCerts(), raft.getNodeId(), Path::of),
            Setting.STOP_DELAY_MS.flag().valueIn(given),
            Setting.START_TIMEOUT_S.flag().valueIn(given),
            LibraryNames.parse(given.outside()));
    JsonObject raftBefore = raft.toJson();
    JsonObject peersBefore = peers.toJson();
    A application = program.configure(options, given);
    LibraryNames.requireKept(given.outside(), "raft", raftBefore, raft.toJson());
    LibraryNames.requireKept(given.outside(), "transport", peersBefore, peers.toJson());
    // The check of the assembly, in advance: invalid options have an exit code of their own.
    Exposure.check(options);
    return new Configured<>(options, application);
  }

  private static RaftOptions raft(GivenOptions given) {
    RaftOptions raft = new RaftOptions(given.outside().included("raft"));
    String id = id(given, ID, null);
    raft.setNodeId(id).setClusterId(id(given, CLUSTER_ID, RaftOptions.DEFAULT_CLUSTER_ID));
    boolean isProportional = raft.getSnapshots().isProportional();
    for (Setting setting : Setting.values()) {
      setting.set(raft, setting.flag().valueIn(given));
    }
    // Setting a trigger turns this off, even if the value is only its default.
    raft.getSnapshots()
        .setProportional(
            isProportional
                && !given.has(Setting.SNAPSHOT_ENTRIES.flag().option())
                && !given.has(Setting.SNAPSHOT_LOG_BYTES.flag().option()));
    fitHeartbeat(raft, given);
    String address = MemberArguments.address(id, given);
    String pattern = MemberArguments.pattern(given);
    return raft.setAddress(address)
        .setAddressPattern(pattern)
        .setBootstrap(MemberArguments.bootstrap(given))
        .setRestartCheck(MemberArguments.restartCheck(given))
        .setDivergenceAction(MemberArguments.divergenceAction(given))
        .setMembers(
            MemberArguments.parse(
                id, given.text(MEMBERS, ""), address, pattern, given.text(PRIORITIES, null)));
  }

  private static String id(GivenOptions given, String option, String defaultId) {
    String typed = given.text(option, defaultId);
    return GroupIdentity.requireId(option, typed == null ? null : typed.strip());
  }

  /** Shortens the default heartbeat interval to fit a short election timeout. */
  private static void fitHeartbeat(RaftOptions raft, GivenOptions given) {
    NumberFlag heartbeat = Setting.HEARTBEAT_INTERVAL_MS.flag();
    if (!given.has(heartbeat.option())) {
      long fitting = Math.max(1, raft.getElectionTimeoutMs() / 5);
      raft.setHeartbeatIntervalMs(Math.min(raft.getHeartbeatIntervalMs(), fitting));
    }
    long heartbeatMax = raft.getElectionTimeoutMs() / 2;
    if (raft.getHeartbeatIntervalMs() > heartbeatMax) {
      throw heartbeat.outOfRange(
          raft.getHeartbeatIntervalMs(), 1, heartbeatMax, ", half of --election-timeout-ms");
    }
  }

  private static long snapshotRate(GivenOptions given) {
    NumberFlag flag = Setting.SNAPSHOT_BYTES_PER_SECOND_MAX.flag();
    long rate = flag.valueIn(given);
    if (rate > 0 && rate < Setting.SNAPSHOT_BYTES_PER_SECOND_MIN) {
      throw flag.outOfRange(
          rate, Setting.SNAPSHOT_BYTES_PER_SECOND_MIN, 1_000_000_000_000L, ", or 0 for no limit");
    }
    return rate;
  }

  private static Path directory(GivenOptions given) {
    if (given.text(DATA, "").isBlank()) {
      throw new IllegalArgumentException(
          String.format(Locale.ROOT, "%s is ''; expected a directory", DATA));
    }
    return given.path(DATA);
  }
}
