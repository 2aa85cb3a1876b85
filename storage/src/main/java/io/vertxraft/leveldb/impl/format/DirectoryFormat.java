package io.vertxraft.leveldb.impl.format;

/** The numbers in identity.json. A directory has the lowest that its data allows. */
public final class DirectoryFormat {
  /** A new directory. */
  public static final int FIRST = 5;

  /** From the first configuration entry on. */
  public static final int WITH_MEMBERS = 6;

  /** Once a host has changed the set of groups. */
  public static final int WITH_CATALOG = 7;

  /** From the first data of a restore or a forced recovery on. */
  public static final int WITH_GAPS = 8;

  /** In a witness, and from the first configuration with one on. */
  public static final int WITH_WITNESS = 9;

  private DirectoryFormat() {}
}
