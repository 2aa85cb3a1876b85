package io.vertxraft.testkit.impl.sim;

import io.vertx.core.Future;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.ForwardRequest;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.spi.DelegatingGroupStorage;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.spi.StorageWrite;
import io.vertxraft.spi.Transport;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;

/**
 * Simulates a future release with one more entry type. On disk and on the wire, such an entry has a
 * type that the current version does not know. Inside an upgraded member it is a command. Wrappers
 * around the member's storage and transport translate between the two.
 */
public final class NewerVersion {
  private NewerVersion() {}

  /** Returns the storage of a member of the newer version. */
  public static RaftStorage storage(RaftStorage storage) {
    return new NewerStorage(storage);
  }

  /** Returns the transport of a member of the newer version. */
  public static Transport transport(Transport transport) {
    return new NewerTransport(transport);
  }

  /** Converts entries to their form on disk and on the wire. */
  private static List<LogEntry> outside(List<LogEntry> entries, EntryCodec codec) {
    return replace(
        entries,
        entry ->
            entry.type() == EntryType.COMMAND
                    && SimCommand.isNewer(entry.encoded(), entry.payloadOffset())
                ? sealed(entry, EntryType.UNKNOWN, codec)
                : entry);
  }

  /** Converts entries to their form inside an upgraded member. */
  private static List<LogEntry> inside(List<LogEntry> entries, EntryCodec codec) {
    return replace(
        entries,
        entry ->
            entry.type() == EntryType.UNKNOWN ? sealed(entry, EntryType.COMMAND, codec) : entry);
  }

  private static LogEntry sealed(LogEntry entry, EntryType type, EntryCodec codec) {
    return codec.seal(entry.encoded().clone(), entry.index(), entry.term(), type);
  }

  /** The same list unless something is replaced. */
  private static List<LogEntry> replace(List<LogEntry> entries, UnaryOperator<LogEntry> by) {
    List<LogEntry> replaced = null;
    for (int i = 0; i < entries.size(); i++) {
      LogEntry next = by.apply(entries.get(i));
      if (next != entries.get(i)) {
        replaced = replaced == null ? new ArrayList<>(entries) : replaced;
        replaced.set(i, next);
      }
    }
    return replaced == null ? entries : replaced;
  }

  private static AppendEntries with(AppendEntries message, List<LogEntry> entries) {
    return entries == message.entries()
        ? message
        : new AppendEntries(
            message.term(),
            message.prevLogIndex(),
            message.prevLogTerm(),
            message.leaderCommit(),
            entries,
            message.prevLogTermId());
  }

  private record NewerTransport(Transport transport) implements Transport {
    @Override
    public Future<Endpoint> join(
        GroupIdentity identity, List<PeerAddress> members, Executor context, Receiver receiver) {
      EntryCodec codec = new EntryCodec(identity.groupId());
      return transport
          .join(identity, members, context, new NewerReceiver(receiver, codec))
          .map(endpoint -> new NewerEndpoint(endpoint, codec));
    }

    @Override
    public Future<Void> close() {
      return transport.close();
    }
  }

  private record NewerReceiver(Transport.Receiver receiver, EntryCodec codec)
      implements Transport.Receiver {
    @Override
    public void receive(String from, Message message) {
      receive(from, Origin.NONE, message);
    }

    @Override
    public void receive(String from, Origin origin, Message message) {
      receiver.receive(
          from,
          origin,
          message instanceof AppendEntries append
              ? with(append, inside(append.entries(), codec))
              : message);
    }
  }

  private record NewerEndpoint(Transport.Endpoint endpoint, EntryCodec codec)
      implements Transport.Endpoint {
    @Override
    public void send(String to, Message message) {
      if (message instanceof AppendEntries append) {
        endpoint.send(to, with(append, outside(append.entries(), codec)));
      } else if (!(message instanceof ForwardRequest request)
          || !SimCommand.isNewer(request.command(), 0)) {
        // The current leader may run the older version, which would reject it.
        endpoint.send(to, message);
      }
    }

    @Override
    public long redialNanos() {
      return endpoint.redialNanos();
    }

    @Override
    public boolean announce(Origin origin) {
      return endpoint.announce(origin);
    }

    @Override
    public boolean members(List<PeerAddress> members) {
      return endpoint.members(members);
    }

    @Override
    public Future<Void> close() {
      return endpoint.close();
    }
  }

  private record NewerStorage(RaftStorage storage) implements RaftStorage {
    @Override
    public Future<GroupStorage> open(GroupIdentity identity, Executor context) {
      return storage
          .open(identity, context)
          .map(group -> new NewerGroup(group, new EntryCodec(identity.groupId())));
    }

    @Override
    public Future<Void> close() {
      return storage.close();
    }
  }

  private static final class NewerGroup extends DelegatingGroupStorage {
    private final EntryCodec codec;

    NewerGroup(GroupStorage group, EntryCodec codec) {
      super(group);
      this.codec = codec;
    }

    @Override
    public Future<Void> write(StorageWrite write) {
      return super.write(
          new StorageWrite(
              write.hardState(),
              write.newStart(),
              write.truncateFrom(),
              outside(write.entries(), codec)));
    }

    @Override
    public Future<List<LogEntry>> read(long fromIndex, long toIndex, long bytesMax) {
      return super.read(fromIndex, toIndex, bytesMax).map(read -> inside(read, codec));
    }
  }
}
