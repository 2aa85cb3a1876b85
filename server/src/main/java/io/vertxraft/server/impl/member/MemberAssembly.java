package io.vertxraft.server.impl.member;

import static java.util.stream.Collectors.joining;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertxraft.Member;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStatus;
import io.vertxraft.StateMachine;
import io.vertxraft.grpc.GrpcTransport;
import io.vertxraft.grpc.GrpcTransportOptions;
import io.vertxraft.impl.context.CloseHook;
import io.vertxraft.impl.context.Contexts;
import io.vertxraft.impl.context.StopSequence;
import io.vertxraft.impl.context.StopSequence.Phase;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.options.ConfiguredPath;
import io.vertxraft.impl.status.OwnAttributes;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.leveldb.LevelDbStorage;
import io.vertxraft.server.impl.config.Exposure;
import io.vertxraft.server.impl.config.HttpOptions;
import io.vertxraft.server.impl.config.MemberKind;
import io.vertxraft.server.impl.config.PortOptions;
import io.vertxraft.server.impl.config.ServerOptions;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.spi.Transport;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Opens the storage, the transport and the node or host of one member, and closes them together
 * with the parts that its owner adds. Servers, applications and voters all start and stop here.
 *
 * <p>Open and start it on its context; the other methods are thread-safe. After a failed start the
 * owner must still {@link #stop} it.
 */
public final class MemberAssembly {
  private static final Logger LOG = Logs.of(MemberAssembly.class);

  /** Requests in flight and the state machine's last call can take 10 s. */
  private static final Duration PATIENCE = Duration.ofSeconds(12);

  /** A leadership transfer and the wait for the last commands take at most this many. */
  private static final int PATIENCE_ELECTION_TIMEOUTS = 3;

  /** An attribute may have 2,000 characters with its name. The log has the whole text. */
  private static final int WARNING_CHARS_MAX = 1_900;

  private record Part(String name, Supplier<Future<Void>> close) {}

  private final Vertx vertx;
  private final MemberKind kind;
  private final RaftOptions options;
  private final GrpcTransportOptions peers;
  private final Promise<Void> announced = Promise.promise();
  private final Promise<Void> stopped = Promise.promise();
  private final List<String> warnings = new ArrayList<>();
  private String directory;
  private final Map<String, List<String>> portWarnings = new TreeMap<>();
  private boolean hasPeerPort;
  private HttpOptions http;
  private RaftStorage storage;
  private Transport transport;
  private volatile RaftNode node;
  private volatile RaftHost host;

  // Guarded by this.
  private final ArrayDeque<Part> parts = new ArrayDeque<>();
  private boolean stopping;

  /**
   * Creates an assembly that has opened nothing yet.
   *
   * @param context an event loop that runs no other member
   * @param peers the options of the transport; with the owner's, they concern the operations port
   */
  public MemberAssembly(
      Context context, MemberKind kind, RaftOptions options, GrpcTransportOptions peers) {
    this.kind = kind;
    this.peers = peers;
    this.vertx = context.owner();
    this.options = options;
    CloseHook.setOrderedStop(context, this::stop);
    StopSequence sequence = StopSequence.closing(vertx);
    sequence.add(Phase.WITHDRAW, limitMs -> announceStop(), stopped.future());
    sequence.add(Phase.MEMBERS, limitMs -> stop(), stopped.future());
  }

  /** Creates LevelDB storage and the gRPC transport, which open when the member starts. */
  public MemberAssembly open(LevelDbOptions storageOptions) {
    storage = LevelDbStorage.create(storageOptions);
    directory = ConfiguredPath.parse("directory", storageOptions.getDirectory()).toString();
    add("the storage", storage::close);
    GrpcTransport grpc = GrpcTransport.create(vertx, peers);
    grpc.overload().changeHandler(() -> publishWarnings("peers", grpc.overload().warnings()));
    grpc.checkReloads(this::checkPorts);
    transport = grpc;
    hasPeerPort = true;
    add("the transport", transport::close);
    return this;
  }

  /** Uses the owner's storage and transport, which stay open. */
  public MemberAssembly use(RaftStorage storage, Transport transport) {
    this.storage = storage;
    this.transport = transport;
    return this;
  }

  /** Declares the operations port, so that the start checks it together with the peer port. */
  public void declare(HttpOptions port) {
    http = port;
  }

  /** Returns the options of the member. */
  public RaftOptions options() {
    return options;
  }

  /** Returns the options of an operations port inside an application's process. Blocks. */
  public HttpOptions httpOptions(PortOptions port) {
    Function<String, Path> locate = name -> Contexts.file(vertx, name);
    return port.http(kind, locate).withCerts(peers.getCerts(), options.getNodeId(), locate);
  }

  /** Returns the file of the console's audit log, or null without a data directory. */
  public Path auditFile() {
    return directory == null ? null : Path.of(directory, "audit.jsonl");
  }

  /** Starts the member of one group; completes when it runs, possibly before there is a leader. */
  public Future<Void> startNode(StateMachine stateMachine) {
    node = RaftNode.create(vertx, options, stateMachine, storage, transport);
    return start(directory == null ? node::start : this::checkAndStartNode, node::close);
  }

  private Future<Void> checkAndStartNode() {
    return vertx
        .executeBlocking(() -> DirectoryCheck.refusal(directory, options), false)
        .compose(
            refusal ->
                refusal == null
                    ? node.start()
                    : Future.failedFuture(new IllegalStateException(refusal)));
  }

  /**
   * Starts a host of many groups. The member's options name the nodes and are the groups' defaults.
   *
   * @param limits the other options of the host
   */
  public Future<Void> startHost(
      RaftHostOptions limits, Function<String, ? extends StateMachine> stateMachines) {
    RaftHostOptions all =
        new RaftHostOptions(limits)
            .setClusterId(options.getClusterId())
            .setNodeId(options.getNodeId())
            .setGroupDefaults(new RaftOptions(options).setMembers(List.of()).setAddress(null))
            .addNode(ServerOptions.self(options));
    for (Member member : options.getMembers()) {
      if (!member.getNodeId().equals(options.getNodeId())) {
        all.addNode(member);
      }
    }
    host = RaftHost.create(vertx, all, storage, transport, stateMachines);
    return start(host::start, host::close);
  }

  private Future<Void> start(Supplier<Future<Void>> start, Supplier<Future<Void>> close) {
    add("the node", close);
    if (!hasPeerPort && http == null) {
      return start.get();
    }
    return vertx
        .executeBlocking(this::checkPorts, false)
        .compose(
            exposures -> {
              exposures.forEach(warning -> LOG.log(Level.WARNING, "SECURITY: {0}", warning));
              warnings.addAll(exposures);
              publishWarnings(List.of());
              return start.get();
            });
  }

  /** Checks the ports with the files as they are now; see {@link Exposure#check}. Blocks. */
  public List<String> checkPorts() {
    return Exposure.check(
        vertx, kind, peers, hasPeerPort ? ServerOptions.self(options) : null, http);
  }

  /** Shows all members the security warnings, and others that hold at the moment. */
  public void publishWarnings(List<String> current) {
    publishWarnings("http", current);
  }

  private void publishWarnings(String port, List<String> current) {
    synchronized (portWarnings) {
      portWarnings.put(port, current);
      Stream<String> ofPorts = portWarnings.values().stream().flatMap(List::stream);
      String text = Stream.concat(warnings.stream(), ofPorts).distinct().collect(joining(" "));
      String shown = text.substring(0, Math.min(text.length(), WARNING_CHARS_MAX));
      advertise(RaftStatus.WARNING, shown.isEmpty() ? null : shown);
    }
  }

  /** Returns the node, or null on a host and before the start. */
  public RaftNode node() {
    return node;
  }

  /** Returns the host, or null for one group and before the start. */
  public RaftHost host() {
    return host;
  }

  /** Publishes a value in the status of the node or host, if there is one. */
  public void advertise(String name, String value) {
    if (node != null) {
      node.advertise(name, value);
    } else if (host != null) {
      host.advertise(name, value);
    }
  }

  /**
   * Adds a part, which is closed before those that were added earlier.
   *
   * @param close called on any thread
   * @throws IllegalStateException if the member is stopping; the part is closed then
   */
  public void add(String name, Supplier<Future<Void>> close) {
    synchronized (this) {
      if (!stopping) {
        parts.push(new Part(name, close));
        return;
      }
    }
    Future<Void> unused = close.get();
    throw new IllegalStateException(options.getNodeId() + " was stopped while it was starting");
  }

  /** Tells the other members and the health check that this member will stop. It keeps serving. */
  public Future<Void> announceStop() {
    if (announced.tryComplete()) {
      OwnAttributes.announceStop(this::advertise);
    }
    return announced();
  }

  /** Completes when the stop is announced. */
  public Future<Void> announced() {
    return announced.future();
  }

  /**
   * Announces the stop and closes the parts, last first, continuing after failures. A leader
   * transfers leadership when its node closes. A part that does not close in time is logged and
   * abandoned. Idempotent.
   *
   * @return bound to no context; fails with the first failure
   */
  public Future<Void> stop() {
    List<Part> closing;
    synchronized (this) {
      if (stopping) {
        return stopped.future();
      }
      stopping = true;
      closing = List.copyOf(parts);
      parts.clear();
    }
    announceStop();
    Duration patience =
        PATIENCE.plusMillis(PATIENCE_ELECTION_TIMEOUTS * options.getElectionTimeoutMs());
    ClosingSequence sequence = new ClosingSequence(options.getNodeId(), patience);
    closing.forEach(part -> sequence.then(part.name(), part.close()));
    sequence.closed().onComplete(stopped);
    return stopped.future();
  }

  /** Returns whether {@link #stop} has been called. */
  public synchronized boolean isStopping() {
    return stopping;
  }

  /** Like {@link #stop}, but logs a failure instead of returning it. */
  public Future<Void> stopOrLog() {
    return stop()
        .onFailure(
            cause -> LOG.log(Level.WARNING, options.getNodeId() + " was not closed cleanly", cause))
        .otherwiseEmpty();
  }
}
