package io.vertxraft.app.impl.model;

/** Ends a call that not every member could honour yet. Its message names the remedy. */
final class NeedsUpgrade extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  NeedsUpgrade(String message) {
    super(message);
  }
}
