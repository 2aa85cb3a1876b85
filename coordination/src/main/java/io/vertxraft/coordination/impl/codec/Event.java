package io.vertxraft.coordination.impl.codec;

import java.util.List;

/** A change of the state. Each event has its own revision, and feeds deliver them in that order. */
public sealed interface Event {
  long revision();

  /** Writes the kind and the fields. */
  void write(Out out);

  static Event read(In in) {
    int kind = in.u8();
    long revision = in.number();
    return switch (kind) {
      case 1 -> new Granted(revision, in.number(), Views.Grant.read(in));
      case 2 -> new EntryChanged(revision, in.text(), in.bytes(), in.optionalBytes());
      case 3 -> new MapCleared(revision, in.text());
      case 4 -> new NodeChanged(revision, Views.Node.read(in));
      case 5 -> new NodeLeft(revision, in.text());
      case 6 -> new Registered(revision, in.text(), Registration.readAll(in));
      case 7 -> new Unregistered(revision, in.text(), Registration.readAll(in));
      case 8 -> new JobIdle(revision, in.text());
      default -> throw in.malformed("unknown event " + kind);
    };
  }

  /** A queued request has received its lock, or an operator is revoking a grant. */
  record Granted(long revision, long sessionId, Views.Grant grant) implements Event {
    @Override
    public void write(Out out) {
      grant.write(out.u8(1).number(revision).number(sessionId));
    }
  }

  /**
   * An entry was written, removed or has expired. The revision is the entry's new version.
   *
   * @param value null if the entry is gone
   */
  record EntryChanged(long revision, String map, Bytes key, Bytes value) implements Event {
    @Override
    public void write(Out out) {
      out.u8(2).number(revision).text(map).bytes(key).optionalBytes(value);
    }
  }

  /** All entries of a map were removed. */
  record MapCleared(long revision, String map) implements Event {
    @Override
    public void write(Out out) {
      out.u8(3).number(revision).text(map);
    }
  }

  /** A clustered node has joined or has set its info. */
  record NodeChanged(long revision, Views.Node node) implements Event {
    @Override
    public void write(Out out) {
      node.write(out.u8(4).number(revision));
    }
  }

  /** The session of a clustered node has ended, and all its registrations with it. */
  record NodeLeft(long revision, String nodeId) implements Event {
    @Override
    public void write(Out out) {
      out.u8(5).number(revision).text(nodeId);
    }
  }

  /** A node has added consumers. */
  record Registered(long revision, String nodeId, List<Registration> registrations)
      implements Event {
    @Override
    public void write(Out out) {
      out.u8(6).number(revision).text(nodeId).list(registrations, Registration::write);
    }
  }

  /** A node has removed consumers. */
  record Unregistered(long revision, String nodeId, List<Registration> registrations)
      implements Event {
    @Override
    public void write(Out out) {
      out.u8(7).number(revision).text(nodeId).list(registrations, Registration::write);
    }
  }

  /**
   * The run of a job has finished or has lost its session; since format 1, also a request to start
   * or end one.
   */
  record JobIdle(long revision, String job) implements Event {
    @Override
    public void write(Out out) {
      out.u8(8).number(revision).text(job);
    }
  }
}
