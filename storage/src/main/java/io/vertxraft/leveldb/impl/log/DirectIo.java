package io.vertxraft.leveldb.impl.log;

import com.sun.nio.file.ExtendedOpenOption;
import io.vertxraft.leveldb.impl.directory.DataDirectory;
import java.io.IOException;
import java.nio.file.OpenOption;

/** The open option for direct I/O, which a runtime image without {@code jdk.unsupported} lacks. */
final class DirectIo {
  private DirectIo() {}

  /**
   * Returns the option.
   *
   * @throws IOException if this runtime has none that works; callers then write through the page
   *     cache
   */
  static OpenOption option() throws IOException {
    if (DataDirectory.isWindows()) {
      // The JDK opens a second handle and never closes it, so the file's space is never freed.
      throw new IOException("direct I/O leaks a file handle on Windows");
    }
    try {
      return ExtendedOpenOption.DIRECT;
    } catch (LinkageError e) {
      throw new IOException("direct I/O needs the JDK module jdk.unsupported", e);
    }
  }
}
