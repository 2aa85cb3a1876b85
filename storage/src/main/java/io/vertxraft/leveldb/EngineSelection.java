package io.vertxraft.leveldb;

import io.vertxraft.impl.logging.Logs;
import io.vertxraft.leveldb.impl.directory.DiskQuota;
import io.vertxraft.leveldb.impl.directory.DiskSpaceGuard;
import io.vertxraft.leveldb.impl.directory.NativeLibrary;
import io.vertxraft.leveldb.impl.directory.StorageSettings;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StorageException.Kind;
import java.io.IOException;
import java.nio.file.Path;

/** Resolves the {@link StorageEngine} option for one directory. */
final class EngineSelection {
  private static final System.Logger LOG = Logs.of(EngineSelection.class);

  private EngineSelection() {}

  /**
   * Returns the settings to open a database with, and loads the native library if they need it.
   *
   * @param directory the parent of the database directory, locked or private to this process
   * @throws StorageException UNSUPPORTED_PLATFORM if the native engine is required and unusable
   */
  static StorageSettings resolve(Path directory, LevelDbOptions options) throws IOException {
    return resolve(
        directory, options, System.getProperty("os.name"), System.getProperty("os.arch"));
  }

  /** Resolves the option for a member, whose quota may be too full for the native engine. */
  static StorageSettings resolve(Path directory, LevelDbOptions options, DiskQuota quota)
      throws IOException {
    if (options.getEngine() == StorageEngine.AUTO
        && quota.usableBytes() < DiskSpaceGuard.floorBytes(options.settings())) {
      String reason = "the native LevelDB library would crash on reaching " + quota.describe();
      return javaEngine(directory, options, reason);
    }
    return resolve(directory, options);
  }

  /** Resolves the option as on the given operating system and CPU architecture. */
  static StorageSettings resolve(Path directory, LevelDbOptions options, String os, String arch)
      throws IOException {
    if (options.getEngine() == StorageEngine.JAVA) {
      return options.settings();
    }
    if (options.getEngine() == StorageEngine.AUTO && arch.equals("aarch64")) {
      return javaEngine(
          directory, options, "the native LevelDB library has no verifiable build for arm64");
    }
    if (options.getEngine() == StorageEngine.AUTO
        && (os.startsWith("Windows") || os.startsWith("Mac"))) {
      return javaEngine(directory, options, "the native LevelDB library is less safe on " + os);
    }
    NativeLibrary.Obstacle obstacle = NativeLibrary.checkPath(directory);
    if (obstacle == null) {
      obstacle = NativeLibrary.load(directory, options.settings());
    }
    if (obstacle == null) {
      return options.settings();
    }
    if (options.getEngine() == StorageEngine.NATIVE) {
      String alternative = obstacle.remedy().isEmpty() ? "" : ", or " + obstacle.remedy();
      throw new StorageException(
          Kind.UNSUPPORTED_PLATFORM,
          "Set the storage engine to auto or java" + alternative + ": " + obstacle.reason());
    }
    return javaEngine(directory, options, obstacle.reason());
  }

  private static StorageSettings javaEngine(Path directory, LevelDbOptions options, String reason) {
    LOG.log(
        System.Logger.Level.INFO,
        "using the Java storage engine for ''{0}'': {1}",
        directory,
        reason);
    return new LevelDbOptions(options).setEngine(StorageEngine.JAVA).settings();
  }
}
