package io.vertxraft.impl.release;

/** Marks a capability, or the code that stands in for it while a peer or data lacks it. */
public @interface Since {
  /** Returns the first release with the capability, as {@code docs/compatibility.md} names it. */
  String value();
}
