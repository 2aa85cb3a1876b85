package io.vertxraft.impl.client;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;
import io.vertxraft.ApplyOptions;
import io.vertxraft.Command;
import io.vertxraft.CommandFate;
import io.vertxraft.CommandStream;
import io.vertxraft.CommandStreamOptions;
import io.vertxraft.Consistency;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftSession;
import io.vertxraft.SessionOptions;
import io.vertxraft.StateUpdate;
import io.vertxraft.WatchUpdate;
import io.vertxraft.impl.calls.CallLimits;
import io.vertxraft.impl.calls.CallObservers;
import io.vertxraft.impl.calls.IdleSessions;
import io.vertxraft.impl.context.Contexts;
import io.vertxraft.impl.reads.GatedReads;
import io.vertxraft.impl.reads.ReadGate;
import io.vertxraft.spi.RaftScheduler;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * The client of one group of a {@link HostClient}. It has no state: each call uses the group's
 * current link, and each stream or session keeps the link on which it was opened. Thread-safe.
 */
public final class GroupClient
    implements RaftClient,
        BoundedCommands,
        GatedReads,
        CallLimits,
        IdleSessions,
        CallObservers.Source {
  private static final long ROOM_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final RaftScheduler scheduler;
  private final HostClient owner;
  private final String groupId;
  private final boolean keepsSession;

  GroupClient(RaftScheduler scheduler, HostClient owner, String groupId, boolean keepsSession) {
    this.scheduler = scheduler;
    this.owner = owner;
    this.groupId = groupId;
    this.keepsSession = keepsSession;
  }

  @Override
  public GroupClient keepingSession() {
    return new GroupClient(scheduler, owner, groupId, true);
  }

  private NetworkClient client() {
    return owner.link(groupId, keepsSession).client;
  }

  /** Repeats a call that went to a destroyed group, because its id may have been used again. */
  private <T> Future<T> byId(Function<NetworkClient, Future<T>> call) {
    GroupLink link = owner.link(groupId, keepsSession);
    if (!link.isPinned()) {
      return call.apply(link.client);
    }
    return call.apply(link.client)
        .recover(
            cause ->
                cause instanceof Rejected rejected
                        && rejected.reason() == Rejected.Reason.GROUP_DESTROYED
                    ? call.apply(client())
                    : Future.failedFuture(cause));
  }

  /** A term belongs to one group, so a call that expects one is not repeated in another. */
  private <T> Future<T> submit(ApplyOptions options, Function<NetworkClient, Future<T>> call) {
    return options.getExpectedTerm() == 0 ? byId(call) : call.apply(client());
  }

  @Override
  public Future<Buffer> apply(Buffer command) {
    return byId(client -> client.apply(command));
  }

  @Override
  public Future<Buffer> apply(Buffer command, ApplyOptions options) {
    return submit(options, client -> client.apply(command, options));
  }

  @Override
  public Future<List<Buffer>> applyAll(List<Buffer> commands) {
    return byId(client -> client.applyAll(commands));
  }

  @Override
  public Future<List<Buffer>> applyAll(List<Buffer> commands, ApplyOptions options) {
    return submit(options, client -> client.applyAll(commands, options));
  }

  @Override
  public Future<Buffer> read(Consistency consistency, Buffer query) {
    return read(consistency, query, timeoutMs());
  }

  @Override
  public long timeoutMs() {
    return owner.timeoutMs();
  }

  @Override
  public Future<Buffer> read(Consistency consistency, Buffer query, long timeoutMs) {
    return byId(client -> client.read(consistency, query, timeoutMs));
  }

  @Override
  public int commandBytesMax() {
    return owner.commandBytesMax(groupId);
  }

  @Override
  public Runnable hold(long bytes) {
    return owner.heldCommands.hold(bytes);
  }

  @Override
  public CallObservers callObservers() {
    return owner.callObservers();
  }

  @Override
  public ReadGate gate() {
    return owner.gate(groupId);
  }

  @Override
  public Future<Void> whenReady() {
    return byId(NetworkClient::whenReady);
  }

  @Override
  public Future<RaftSession> session(SessionOptions options) {
    return byId(client -> client.session(options));
  }

  @Override
  public Future<CommandFate> resolve(long term, long index) {
    return client().resolve(term, index);
  }

  @Override
  public CommandStream commandStream(CommandStreamOptions options) {
    return client().commandStream(options);
  }

  @Override
  public ReadStream<Command> committed(long fromIndex) {
    return client().committed(fromIndex);
  }

  @Override
  public ReadStream<StateUpdate> follow(Buffer query) {
    return client().follow(query);
  }

  @Override
  public ReadStream<WatchUpdate> watch(Buffer query) {
    return client().watch(query);
  }

  @Override
  public ReadStream<WatchUpdate> watch(Buffer query, long fromIndex) {
    return client().watch(query, fromIndex);
  }

  @Override
  public InOrder inOrder(ApplyOptions options) {
    return client().inOrder(options);
  }

  /** Also polls, because the caller's series may run on an earlier link. */
  @Override
  public void whenRoom(Runnable call) {
    AtomicBoolean called = new AtomicBoolean();
    Runnable once =
        () -> {
          if (!called.getAndSet(true)) {
            call.run();
          }
        };
    client().whenRoom(once);
    scheduler.execute(() -> scheduler.schedule(ROOM_POLL_NANOS, once));
  }

  @Override
  public Executor callerContext() {
    return Contexts.ofStream(scheduler);
  }

  @Override
  public Future<Void> close() {
    GroupLink link = owner.link(groupId, keepsSession);
    owner.evict(link);
    return link.client.close();
  }
}
