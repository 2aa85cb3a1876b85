package io.vertxraft.leveldb;

/**
 * Selects the LevelDB implementation. Both use the same files, so the engine of a data directory
 * can change at any restart.
 */
public enum StorageEngine {
  /**
   * Uses {@link #NATIVE} if its library loads and can open the path of the data directory, except
   * on Windows and macOS, where it is less safe, and on arm64, for which there are only
   * unverifiable third-party builds. Otherwise logs the reason and uses {@link #JAVA}. This is the
   * default.
   */
  AUTO,

  /**
   * Uses leveldbjni, and fails if that is not possible. It writes through memory maps: if another
   * program fills the disk during a write, the JVM crashes with SIGBUS.
   */
  NATIVE,

  /** Uses the pure-Java engine, which needs no native code and survives a full disk. */
  JAVA;

  /**
   * Returns the engine with a name, in any case.
   *
   * @param option the name of the option that has this value, for the error message
   * @throws IllegalArgumentException if there is no such engine
   */
  public static StorageEngine parse(String option, String text) {
    for (StorageEngine engine : values()) {
      if (engine.name().equalsIgnoreCase(text.strip())) {
        return engine;
      }
    }
    throw new IllegalArgumentException(option + " is '" + text + "': use auto, native or java");
  }
}
