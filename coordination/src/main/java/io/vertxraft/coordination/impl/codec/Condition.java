package io.vertxraft.coordination.impl.codec;

import static java.util.Objects.requireNonNull;

/**
 * The condition of a write to a map.
 *
 * @param version for {@link Type#VERSION}; 0 means that there is no entry
 * @param value for {@link Type#EQUAL}; otherwise null
 */
public record Condition(Type type, long version, Bytes value) {
  public static final Condition ALWAYS = new Condition(Type.ALWAYS, 0, null);
  public static final Condition ABSENT = version(0);
  public static final Condition PRESENT = new Condition(Type.PRESENT, 0, null);

  /** What is compared. */
  public enum Type {
    ALWAYS,
    PRESENT,
    VERSION,
    EQUAL
  }

  public static Condition version(long version) {
    return new Condition(Type.VERSION, version, null);
  }

  public static Condition equalTo(Bytes value) {
    return new Condition(Type.EQUAL, 0, requireNonNull(value, "value"));
  }

  /** Tests an entry; an absent one has version 0 and a null value. */
  public boolean holds(long actualVersion, Bytes actualValue) {
    return switch (type) {
      case ALWAYS -> true;
      case PRESENT -> actualVersion != 0;
      case VERSION -> actualVersion == version;
      case EQUAL -> value.equals(actualValue);
    };
  }

  void write(Out out) {
    out.constant(type);
    if (type == Type.VERSION) {
      out.number(version);
    } else if (type == Type.EQUAL) {
      out.bytes(value);
    }
  }

  static Condition read(In in) {
    return switch (in.constant(Type.values())) {
      case ALWAYS -> ALWAYS;
      case PRESENT -> PRESENT;
      case VERSION -> version(in.number());
      case EQUAL -> equalTo(in.bytes());
    };
  }
}
