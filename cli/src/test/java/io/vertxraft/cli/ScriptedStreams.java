package io.vertxraft.cli;

import io.vertxraft.cli.impl.output.StandardStreams;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;

/** Standard input and binary output in memory. */
final class ScriptedStreams extends StandardStreams {
  final ByteArrayOutputStream written = new ByteArrayOutputStream();
  byte[] input = {};
  boolean terminal;

  /** Runs while the user reads a question. */
  Runnable beforeInput = () -> {};

  @Override
  public InputStream in() {
    beforeInput.run();
    return new ByteArrayInputStream(input);
  }

  @Override
  public OutputStream out() {
    return written;
  }

  @Override
  public boolean isInteractive() {
    return terminal;
  }
}
