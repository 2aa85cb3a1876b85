package io.vertxraft.leveldb.impl.format;

import io.vertxraft.impl.release.Since;

/** The numbers in identity.json. A directory has the lowest that its data allows. */
public final class DirectoryFormat {
  /** A new directory. */
  @Since("0.0.1")
  public static final int FIRST = 5;

  /** From the first configuration entry on. */
  @Since("0.0.2")
  public static final int WITH_MEMBERS = 6;

  /** Once a host has changed the set of groups. */
  @Since("0.0.3")
  public static final int WITH_CATALOG = 7;

  /** From the first data of a restore or a forced recovery on. */
  @Since("0.0.5")
  public static final int WITH_GAPS = 8;

  /** In a witness, and from the first configuration with one on. */
  @Since("0.0.6")
  public static final int WITH_WITNESS = 9;

  private DirectoryFormat() {}
}
