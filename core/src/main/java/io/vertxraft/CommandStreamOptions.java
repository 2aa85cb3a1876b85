package io.vertxraft;

import io.vertx.codegen.annotations.DataObject;
import io.vertx.codegen.json.annotations.JsonGen;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.options.NumericOption;
import io.vertxraft.impl.options.OptionReader;
import io.vertxraft.impl.options.OptionTable;

/** The buffer limits, ordering and expected term of a {@link CommandStream}. */
@DataObject
@JsonGen(publicConverter = false)
public class CommandStreamOptions {
  /** Default {@link #getBytesMax()}: {@value}. */
  public static final int DEFAULT_BYTES_MAX = 1024 * 1024;

  /** Default {@link #getCommandsMax()}: {@value}. */
  public static final int DEFAULT_COMMANDS_MAX = 4_096;

  /** Default {@link #isOrdered()}: {@value}. */
  public static final boolean DEFAULT_ORDERED = true;

  private static final OptionTable TABLE = OptionTable.of(CommandStreamOptions.class);

  private static final OptionReader READER = OptionReader.of(CommandStreamOptions.class);

  @NumericOption(min = 1)
  private int bytesMax = DEFAULT_BYTES_MAX;

  @NumericOption(min = 1)
  private int commandsMax = DEFAULT_COMMANDS_MAX;

  private boolean ordered = DEFAULT_ORDERED;
  @NumericOption private long expectedTerm;

  /** Creates default options. */
  public CommandStreamOptions() {}

  /** Copies options. */
  public CommandStreamOptions(CommandStreamOptions other) {
    this.bytesMax = other.bytesMax;
    this.commandsMax = other.commandsMax;
    this.ordered = other.ordered;
    this.expectedTerm = other.expectedTerm;
  }

  /** Reads options from JSON; absent properties keep their defaults. */
  public CommandStreamOptions(JsonObject json) {
    CommandStreamOptionsConverter.fromJson(READER.read(json), this);
  }

  /** Returns the JSON form that {@link #CommandStreamOptions(JsonObject)} reads. */
  public JsonObject toJson() {
    JsonObject json = new JsonObject();
    CommandStreamOptionsConverter.toJson(this, json);
    return json;
  }

  /**
   * Validates the options.
   *
   * @return this
   * @throws IllegalArgumentException with the invalid option, its value and the allowed values
   */
  public CommandStreamOptions validate() {
    TABLE.validate(this);
    return this;
  }

  /** Returns the bytes of pending commands and unread replies at which the write queue is full. */
  public int getBytesMax() {
    return bytesMax;
  }

  /** Sets the {@linkplain #getBytesMax() limit} in bytes. */
  public CommandStreamOptions setBytesMax(int bytesMax) {
    this.bytesMax = bytesMax;
    return this;
  }

  /** Returns the number of commands with unread replies at which the write queue is full. */
  public int getCommandsMax() {
    return commandsMax;
  }

  /** Sets the {@linkplain #getCommandsMax() limit} in commands. */
  public CommandStreamOptions setCommandsMax(int commandsMax) {
    this.commandsMax = commandsMax;
    return this;
  }

  /**
   * Returns whether commands are applied in write order even when some are retried. If false, a
   * stream over a session or client keeps sending during a retry, so later commands may overtake
   * the retried one. A stream over a member always preserves order.
   */
  public boolean isOrdered() {
    return ordered;
  }

  /** Sets {@linkplain #isOrdered() whether write order is preserved}. */
  public CommandStreamOptions setOrdered(boolean ordered) {
    this.ordered = ordered;
    return this;
  }

  /**
   * Returns the only term in which the commands may be appended; 0 (the default) allows any. The
   * stream fails at the first command that misses the term. See {@link
   * ApplyOptions#getExpectedTerm()}.
   */
  public long getExpectedTerm() {
    return expectedTerm;
  }

  /** Sets the {@linkplain #getExpectedTerm() expected term}. */
  public CommandStreamOptions setExpectedTerm(long expectedTerm) {
    this.expectedTerm = expectedTerm;
    return this;
  }

  @Override
  public String toString() {
    return toJson().encode();
  }
}
