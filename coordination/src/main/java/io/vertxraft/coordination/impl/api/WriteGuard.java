package io.vertxraft.coordination.impl.api;

import static io.vertxraft.impl.text.Text.format;
import static java.util.Objects.requireNonNull;

import io.vertx.core.Future;
import io.vertxraft.coordination.impl.client.CoordinationClient;
import io.vertxraft.coordination.impl.client.Grant;
import io.vertxraft.coordination.impl.client.RunWrites;
import io.vertxraft.coordination.impl.codec.LockKind;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Reply;

/** A grant that the writes of a map depend on. Its text names the grant. */
sealed interface WriteGuard {
  /** Submits a write, on the client's context. */
  Future<Reply> submit(CoordinationClient client, Op.Data write, boolean ephemeral);

  /** Returns the guard of a term or a run. */
  static WriteGuard of(Object grant) {
    if (requireNonNull(grant, "grant") instanceof Source source) {
      return source.guard();
    }
    throw new IllegalArgumentException(
        format(
            "%s is no grant of a Coordination: pass the term or run that it has provided",
            grant.getClass().getName()));
  }

  /** Returns a write whose entry ends with the session if it is ephemeral. */
  static Op.Data unguarded(Op.Data write, boolean ephemeral) {
    return ephemeral ? new Op.Bound(true, null, LockKind.LOCK, 0, write) : write;
  }

  /** A term or a run. */
  interface Source {
    WriteGuard guard();
  }

  /** A lock or a term, whose token the group checks. */
  record OfLock(LockKind kind, String name, long token) implements WriteGuard {
    @Override
    public Future<Reply> submit(CoordinationClient client, Op.Data write, boolean ephemeral) {
      return client.submit(new Op.Bound(ephemeral, name, kind, token, write));
    }

    @Override
    public String toString() {
      return format("%s '%s'", kind.word(), name);
    }
  }

  /** A job's run, which guards only the writes of its own node; see {@link RunWrites}. */
  record OfRun(String nodeId, String job, Grant claim) implements WriteGuard {
    @Override
    public Future<Reply> submit(CoordinationClient client, Op.Data write, boolean ephemeral) {
      return RunWrites.submit(client, job, claim, unguarded(write, ephemeral));
    }

    @Override
    public String toString() {
      return format("a run of job '%s'", job);
    }
  }
}
