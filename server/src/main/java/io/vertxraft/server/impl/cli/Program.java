package io.vertxraft.server.impl.cli;

import io.vertxraft.server.impl.config.ServerOptions;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The command line of one kind of server.
 *
 * @param <A> the application that it configures
 */
public interface Program<A> {
  /**
   * Returns the command's name. It also gives the prefix of the environment variables: {@code
   * raft-kv} reads {@code RAFT_KV_*}.
   */
  String name();

  /** Returns the first sentence of the help. */
  String description();

  /** Returns the value of {@code --members} in the help's example, which starts the member n1. */
  default String exampleMembers() {
    return "n1=127.0.0.1:7101,n2=127.0.0.1:7102,n3=127.0.0.1:7103";
  }

  /** Returns the default of {@code --serve-clients}. */
  default boolean servesClientsByDefault() {
    return false;
  }

  /** Declares further flags, with {@link NumberFlag} and {@link TextFlags}. */
  default void addFlags(CommandSpec spec) {}

  /**
   * Reads the program's own flags. Must not start anything.
   *
   * @param options the shared options; {@code raft()} and {@code peers()} may be adjusted
   * @throws IllegalArgumentException naming the option, its value and what is allowed
   */
  A configure(ServerOptions options, GivenOptions given);
}
