package io.vertxraft.impl.client;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.impl.calls.CallObservers;
import io.vertxraft.impl.context.CallStages;
import io.vertxraft.impl.reads.GatedReads;
import io.vertxraft.impl.reads.ReadGate;
import io.vertxraft.spi.ClientRequest;

/** Sends single attempts of a client's requests to its group. */
@FunctionalInterface
public interface RequestSender {
  /**
   * Makes one attempt.
   *
   * @return the reply, completed on the client's context. Fails with a {@link
   *     io.vertxraft.RaftException}; any other failure comes from the state machine
   */
  Future<Buffer> execute(ClientRequest request);

  /** Makes one attempt at the given member if possible; null leaves the choice to the sender. */
  default Future<Buffer> execute(ClientRequest request, String memberId) {
    return execute(request);
  }

  /** Like {@link #execute(ClientRequest, String)}, and records the stages that it learns of. */
  default Future<Buffer> execute(ClientRequest request, String memberId, CallStages stages) {
    return execute(request, memberId);
  }

  /** Returns the observers of this sender's node or host, if it has one. */
  default CallObservers callObservers() {
    return CallObservers.ofRemoteClient();
  }

  /**
   * Returns whether this sender depends on a node that has left its group, so retries are futile.
   */
  default boolean hasLeftGroup() {
    return false;
  }

  /**
   * Returns what the clients and sessions of this sender share; by default nothing. May be called
   * on any thread.
   */
  default PendingBytes pendingBytes() {
    return new PendingBytes();
  }

  /**
   * See {@link io.vertxraft.impl.calls.CallLimits#commandBytesMax}; may be called on any thread.
   */
  default int commandBytesMax() {
    return Integer.MAX_VALUE;
  }

  /** See {@link GatedReads#gate}; may be called on any thread. */
  default ReadGate gate() {
    return null;
  }
}
