package io.vertxraft.examples.kv;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.examples.kv.KvReply.KeyInfo;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.TreeMap;

/**
 * Lists one page of keys across all shards, in order. It keeps only the smallest keys seen so far,
 * so its memory does not depend on the size of the map. Confined to one context.
 */
final class MergedListing {
  static final int READS_IN_FLIGHT_MAX = 32;

  /** Added to twice a shard's even share, so that a second read of a shard is rare. */
  private static final int SPARE_KEYS = 8;

  /** Lists the keys of one shard. */
  interface Reader {
    Future<KvReply> list(int shard, KvQuery.List query);
  }

  /** A shard whose keys above {@code after} have not been read. */
  private record Cursor(int shard, KvKey after) {}

  private final KvQuery.List query;
  private final Reader reader;
  private final int keysPerRead;
  private final Queue<Cursor> cursors = new ArrayDeque<>();
  private final Promise<KvReply> page = Promise.promise();

  /** The page, and one more key as proof that there are more. */
  private final TreeMap<KvKey, KeyInfo> smallest = new TreeMap<>();

  private int inFlight;
  private boolean sending;

  private MergedListing(int shards, KvQuery.List query, Reader reader) {
    this.query = query;
    this.reader = reader;
    this.keysPerRead = Math.min(query.limit() + 1, 2 * query.limit() / shards + SPARE_KEYS);
    for (int shard = 0; shard < shards; shard++) {
      cursors.add(new Cursor(shard, query.after()));
    }
  }

  /** Returns the page. It fails if any shard fails, because it could lack keys. */
  static Future<KvReply> list(int shards, KvQuery.List query, Reader reader) {
    MergedListing listing = new MergedListing(shards, query, reader);
    listing.send();
    return listing.page.future();
  }

  private void send() {
    // A read that completes at once must not recurse.
    if (sending) {
      return;
    }
    sending = true;
    while (inFlight < READS_IN_FLIGHT_MAX && !cursors.isEmpty() && !page.future().isComplete()) {
      Cursor cursor = cursors.remove();
      if (!hasMore() || cursor.after().compareTo(smallest.lastKey()) < 0) {
        inFlight++;
        reader
            .list(cursor.shard(), new KvQuery.List(query.prefix(), cursor.after(), keysPerRead))
            .onComplete(reply -> merge(cursor.shard(), reply), page::tryFail);
      }
    }
    sending = false;
    if (inFlight == 0) {
      List<KeyInfo> keys = smallest.values().stream().limit(query.limit()).toList();
      page.tryComplete(KvReply.listing(keys, hasMore()));
    }
  }

  private void merge(int shard, KvReply reply) {
    inFlight--;
    for (KeyInfo info : reply.keys()) {
      smallest.put(info.key(), info);
      if (smallest.size() > query.limit() + 1) {
        smallest.pollLastEntry();
      }
    }
    if (reply.more()) {
      cursors.add(new Cursor(shard, reply.keys().get(reply.keys().size() - 1).key()));
    }
    send();
  }

  private boolean hasMore() {
    return smallest.size() > query.limit();
  }
}
