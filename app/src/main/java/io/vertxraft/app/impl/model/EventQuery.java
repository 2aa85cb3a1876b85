package io.vertxraft.app.impl.model;

import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The query of an event stream. It travels as a {@link Frame} whose tag no model can register. As a
 * plain query it is answered with a {@link Position}.
 */
public record EventQuery(long afterRevision, List<String> tags) {
  static final String TAG = "$events";

  /** Stands among the tags, where a member of an earlier release ignores it. */
  private static final String IN_PARTS = "$parts";

  /**
   * Where a member's events are.
   *
   * @param revision the revision of the state
   * @param lostRevision the revision of the newest event that is no longer retained, or 0
   */
  public record Position(long revision, long lostRevision) {
    /** Parses the answer to an {@link EventQuery}. */
    public static Position parse(Buffer bytes) {
      return new Position(bytes.getLong(0), bytes.getLong(Long.BYTES));
    }

    Buffer toBuffer() {
      return Buffer.buffer().appendLong(revision).appendLong(lostRevision);
    }
  }

  /**
   * Returns a query whose reader accepts a part of the events of one log entry. An event without
   * data follows that part, upon which the reader must ask again after its last revision.
   */
  public static EventQuery inParts(long afterRevision, List<String> tags) {
    List<String> marked = new ArrayList<>(tags);
    marked.add(IN_PARTS);
    return new EventQuery(afterRevision, marked);
  }

  boolean acceptsParts() {
    return tags.contains(IN_PARTS);
  }

  static EventQuery parse(Frame frame) {
    if (!frame.tag().equals(TAG)) {
      throw new IllegalArgumentException("only events can be watched: use AppClient.events");
    }
    Buffer payload = frame.payload();
    return new EventQuery(
        payload.getLong(0), List.of(payload.getString(Long.BYTES, payload.length()).split(",")));
  }

  /** Returns the encoded query. */
  public Buffer toBuffer() {
    Buffer payload = Buffer.buffer().appendLong(afterRevision).appendString(String.join(",", tags));
    return new Frame(0, TAG, payload).toBuffer();
  }
}
