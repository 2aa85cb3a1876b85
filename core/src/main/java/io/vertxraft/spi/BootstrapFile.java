package io.vertxraft.spi;

import io.vertx.core.Future;
import java.nio.file.Path;

/**
 * The file by which an operator requests the creation of a group, or of a cluster of hosts. It is
 * in the data directory, so the request is lost together with the data.
 *
 * <p>Its methods are called on the context of the storage that has returned it, where their futures
 * complete.
 */
public interface BootstrapFile {
  /** The name of the file. */
  String NAME = "bootstrap";

  /** Returns the absolute path of the file, whose parent is the data directory. */
  Path path();

  /** Returns whether the file exists now. Its content has no meaning. */
  Future<Boolean> exists();

  /** Deletes the file, if it exists. */
  Future<Void> delete();
}
