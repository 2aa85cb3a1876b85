package io.vertxraft.impl.layers;

/**
 * The segments that a flush writes again, without replaced and removed entries. A segment keeps its
 * low key until that happens, so the flushes of all parts leave no earlier file in any tree.
 *
 * @param part from 0; selects the segments by the hash of their low key
 * @param parts 0 for no segment
 */
public record Rewrite(int part, int parts) {
  public static final Rewrite NONE = new Rewrite(0, 0);

  public boolean isNone() {
    return parts == 0;
  }

  boolean includes(byte[] low) {
    return !isNone() && Math.floorMod(Lookup.hash(low, low.length), parts) == part;
  }
}
