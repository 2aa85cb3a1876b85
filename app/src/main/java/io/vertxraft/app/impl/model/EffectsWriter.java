package io.vertxraft.app.impl.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.app.impl.model.Effects.Operation;
import io.vertxraft.app.impl.model.Timers.Timer;
import io.vertxraft.app.impl.rows.RowChanges;
import io.vertxraft.impl.bytes.Varints;
import io.vertxraft.impl.layers.Rewrite;
import io.vertxraft.impl.state.Thrown;
import java.util.Arrays;

/** Encodes the {@link Effects} of one call, and ends a call that exceeds their limit. */
final class EffectsWriter implements RowChanges {
  /** Ends a call whose effects exceed their limit. */
  static final class Full extends Thrown.Aborted {
    private static final long serialVersionUID = 1L;

    Full(int entryBytesMax) {
      super(Effects.tooLarge(entryBytesMax));
    }
  }

  private final String tag;
  private final long bytesMax;
  private final int entryBytesMax;
  private byte[] bytes = new byte[128];
  private int length;
  private long emittedBytes;
  private boolean hasScheduledItself;

  /** Kept, because a handler might catch the exception. */
  private boolean isFull;

  /**
   * Begins the effects of a write or timer.
   *
   * @param entryBytesMax the limit that a failure names
   */
  EffectsWriter(String tag, long bytesMax, int entryBytesMax) {
    this.tag = tag;
    this.bytesMax = bytesMax;
    this.entryBytesMax = entryBytesMax;
    bytes[length++] = Effects.FORMAT;
    text(tag);
  }

  /** Begins effects whose size the caller limits. */
  static EffectsWriter unlimited(String tag) {
    return new EffectsWriter(tag, Integer.MAX_VALUE, Integer.MAX_VALUE);
  }

  @Override
  public void put(String container, byte[] key, byte[] value) {
    begin(Operation.PUT).text(container).array(key).array(value).requireRoom();
  }

  @Override
  public void clear(String container, byte[] low, byte[] high) {
    begin(Operation.CLEAR).text(container).array(low).array(high).requireRoom();
  }

  @Override
  public void freeze(String container, Rewrite rewrite) {
    begin(Operation.FREEZE)
        .text(container)
        .number(rewrite.part())
        .number(rewrite.parts())
        .requireRoom();
  }

  void addTimer(Timer timer) {
    begin(Operation.ADD_TIMER).number(timer.id()).number(timer.dueMs()).text(timer.tag());
    array(timer.payload()).requireRoom();
    hasScheduledItself |= timer.tag().equals(tag);
  }

  boolean hasScheduledItself() {
    return hasScheduledItself;
  }

  void removeTimer(long id) {
    begin(Operation.REMOVE_TIMER).number(id).requireRoom();
  }

  void emit(EventLog.Entry event) {
    begin(Operation.EMIT).number(event.revision()).text(event.tag());
    array(event.payload()).requireRoom();
    emittedBytes += event.bytes();
  }

  void releaseEvents() {
    begin(Operation.RELEASE_EVENTS).requireRoom();
  }

  /** Returns the memory that the events will take. */
  long emittedBytes() {
    return emittedBytes;
  }

  void declare(String path, String kind) {
    begin(Operation.DECLARE).text(path).text(kind);
  }

  /** Returns the effects, or null if they exceed the limit. */
  byte[] finish(Revisions revisions, Buffer reply) {
    isFull |= length + (long) reply.length() > bytesMax;
    if (isFull) {
      return null;
    }
    begin(Operation.END).number(revisions.revision());
    number(revisions.revision() - revisions.lastCall()).number(revisions.lastTimer());
    byte[] all = Arrays.copyOf(bytes, length + reply.length());
    reply.getBytes(all, length);
    isFull = all.length > bytesMax;
    return isFull ? null : all;
  }

  /** Returns whether the effects have exceeded the limit. */
  boolean isFull() {
    return isFull;
  }

  int length() {
    return length;
  }

  private void requireRoom() {
    isFull |= length > bytesMax;
    if (isFull) {
      length = 0;
      throw new Full(entryBytesMax);
    }
  }

  private EffectsWriter begin(Operation operation) {
    reserve(1);
    bytes[length++] = operation.code;
    return this;
  }

  private EffectsWriter text(String text) {
    return array(text.getBytes(UTF_8));
  }

  private EffectsWriter array(byte[] content) {
    number(content == null ? -1 : content.length);
    if (content != null) {
      reserve(content.length);
      System.arraycopy(content, 0, bytes, length, content.length);
      length += content.length;
    }
    return this;
  }

  private EffectsWriter number(long value) {
    reserve(Varints.BYTES_MAX);
    length = Varints.put(bytes, length, (value << 1) ^ (value >> 63));
    return this;
  }

  private void reserve(int count) {
    if (length + count > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, length + count));
    }
  }
}
