package io.vertxraft.impl.state;

import io.vertx.core.Future;

/** Implemented by a state machine that converts its state at a later application version. */
public interface ConvertingState {
  /** A conversion has thrown. No command is at fault, so none may be skipped. */
  final class ConversionFailure extends Thrown.Redacted {
    private static final long serialVersionUID = 1L;

    public ConversionFailure(String message, Throwable cause) {
      super(message, cause);
    }
  }

  /**
   * Tries the pending conversions without changing the state, and builds what a replay does not
   * maintain. Called between batches on the state machine's context, once the member has caught up
   * after its start. The member reports the end of its replay only afterwards, so a failure keeps
   * the group from switching.
   *
   * @param formatVersion the group's effective format version
   */
  Future<Void> rehearse(int formatVersion);
}
