package io.vertxraft.coordination.impl.codec;

/**
 * The replicated limits of the state.
 *
 * @param stateBytesMax the size of all records, each with an allowance for its heap overhead
 * @param waitersMax the length of one lock's queue
 */
public record Limits(long stateBytesMax, long waitersMax) {
  public static final Limits DEFAULT = new Limits(256L * 1024 * 1024, 10_000);

  public void write(Out out) {
    out.number(stateBytesMax).number(waitersMax);
  }

  public static Limits read(In in) {
    return new Limits(in.number(), in.number());
  }
}
