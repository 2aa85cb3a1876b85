package io.vertxraft.cli.impl.output;

import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The standard streams that picocli does not provide: input and binary output. It is the command
 * line's factory, so that commands can find it and tests can replace it.
 */
public class StandardStreams implements CommandLine.IFactory {
  /** Returns the streams of a command. */
  public static StandardStreams of(CommandSpec command) {
    return (StandardStreams) command.root().commandLine().getFactory();
  }

  @Override
  public final <T> T create(Class<T> type) throws Exception {
    return CommandLine.defaultFactory().create(type);
  }

  public InputStream in() {
    return System.in;
  }

  /** Returns standard output. Unlike {@code System.out}, it reports write errors. */
  public OutputStream out() {
    return new FileOutputStream(FileDescriptor.out);
  }

  /** Returns whether standard output is a pipe or a similar stream, which has no position. */
  public boolean isPiped() {
    try {
      long unused = new FileOutputStream(FileDescriptor.out).getChannel().position();
      return false;
    } catch (IOException e) {
      return true;
    }
  }

  /** Returns whether standard input and output are both terminals. */
  public boolean isInteractive() {
    return Terminal.isInteractive();
  }

  /** Reads a line; returns the empty string at the end of the input. */
  public final String readLine() throws IOException {
    String line =
        new BufferedReader(new InputStreamReader(in(), StandardCharsets.UTF_8)).readLine();
    return line == null ? "" : line.strip();
  }

  /** Reads the answer to a question whose default is no. */
  public final boolean readYes() throws IOException {
    String answer = readLine();
    return answer.equalsIgnoreCase("y") || answer.equalsIgnoreCase("yes");
  }
}
