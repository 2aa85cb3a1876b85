package io.vertxraft.runtime.feed;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Change;
import io.vertxraft.Command;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.StateUpdate;
import io.vertxraft.impl.client.FeedClient;
import io.vertxraft.spi.ClientRequest;
import java.util.List;
import java.util.concurrent.Executor;

/** The feed source of a remote client. */
public record RemoteFeeds(FeedClient client) implements FeedSource {
  private static final Buffer NO_QUERY = Buffer.buffer(0);

  /**
   * Returns the feed source of a client.
   *
   * @throws UnsupportedOperationException if the client is a custom implementation without feeds
   */
  public static RemoteFeeds of(RaftClient client) {
    if (client instanceof FeedClient feeds) {
      return new RemoteFeeds(feeds);
    }
    throw new UnsupportedOperationException(client.getClass().getName() + " has no feeds");
  }

  public Executor callerContext() {
    return client.callerContext();
  }

  @Override
  public Future<Page<Command>> read(long fromIndex) {
    return client
        .feed(ClientRequest.feed(fromIndex, 0, NO_QUERY).withPageBytesMax(PAGE_BYTES_MAX), null)
        .compose(
            answer ->
                answer == null
                    ? Future.succeededFuture()
                    : FeedCodec.readCommands(fromIndex, answer));
  }

  @Override
  public Future<StateUpdate> state(Buffer query) {
    return new StateDownload(client, ClientRequest.Kind.FEED, query).start();
  }

  @Override
  public Future<StateUpdate> latestState(Buffer query) {
    return new StateDownload(client, ClientRequest.Kind.WATCH, query).start();
  }

  @Override
  public Future<Page<Change>> changes(Buffer query, long fromIndex) {
    return client
        .feed(ClientRequest.watch(fromIndex, 0, query).withPageBytesMax(PAGE_BYTES_MAX), null)
        .compose(
            answer ->
                answer == null ? Future.succeededFuture() : FeedCodec.readEvents(fromIndex, answer),
            // Events of one index that exceed the message size limit are a gap like any other.
            cause ->
                cause instanceof Rejected rejected && rejected.reason() == Rejected.Reason.TOO_LARGE
                    ? Future.succeededFuture(new Page<>(List.of(), STATE))
                    : Future.failedFuture(cause));
  }
}
