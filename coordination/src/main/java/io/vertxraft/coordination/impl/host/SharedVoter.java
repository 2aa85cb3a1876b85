package io.vertxraft.coordination.impl.host;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonArray;
import io.vertxraft.RaftNode;
import io.vertxraft.coordination.CoordinationOptions;
import java.util.HashMap;
import java.util.Map;

/**
 * The voter of all hosts in this process that configure it alike. It stops with the last of them.
 * Thread-safe.
 */
final class SharedVoter {
  /** The latest voter of each configuration until it has closed. Also guards their users. */
  private static final Map<String, SharedVoter> VOTERS = new HashMap<>();

  private final String key;
  private final Future<Voter> voter;
  private final Future<RaftNode> started;
  private final Promise<Void> closed = Promise.promise();

  /** Whether each user has announced its stop. */
  private final Map<Object, Boolean> users = new HashMap<>();

  private SharedVoter(String key, CoordinationOptions options, Future<Void> directoryFree) {
    this.key = key;
    this.voter = directoryFree.map(free -> new Voter(options));
    this.started = voter.compose(Voter::started);
  }

  /** Returns the running voter, or one that starts as soon as its predecessor has closed. */
  static SharedVoter acquire(Object user, CoordinationOptions options) {
    String key =
        JsonArray.of(
                Voter.raftOptions(options).toJson(),
                Voter.storageOptions(options).toJson(),
                // Without the keys, which JSON cannot always express.
                options.getTransport().toString(),
                options.getConsole())
            .encode();
    synchronized (VOTERS) {
      SharedVoter shared = VOTERS.get(key);
      if (shared == null || shared.users.isEmpty() || shared.started.failed()) {
        Future<Void> free = shared == null ? Future.succeededFuture() : shared.closed.future();
        shared = new SharedVoter(key, options, free);
        VOTERS.put(key, shared);
      }
      shared.users.put(user, false);
      return shared;
    }
  }

  /** See {@link Voter#started}. */
  Future<RaftNode> started() {
    return started;
  }

  /** Withdraws the voter once all its users are about to stop. */
  Future<Void> withdraw(Object user) {
    synchronized (VOTERS) {
      users.replace(user, true);
      if (users.containsValue(false)) {
        return Future.succeededFuture();
      }
    }
    return voter.compose(Voter::withdraw);
  }

  /** Closes the voter if this was its last user. Never fails. */
  Future<Void> release(Object user) {
    synchronized (VOTERS) {
      if (users.remove(user) == null || !users.isEmpty()) {
        return Future.succeededFuture();
      }
    }
    voter.compose(Voter::close).onComplete(done -> forget());
    return closed.future();
  }

  private void forget() {
    synchronized (VOTERS) {
      VOTERS.remove(key, this);
    }
    closed.complete();
  }
}
