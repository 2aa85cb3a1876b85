package io.vertxraft.leveldb.impl.log;

import com.sun.nio.file.ExtendedOpenOption;
import java.io.IOException;
import java.nio.file.OpenOption;

/** The open option for direct I/O, which a runtime image without {@code jdk.unsupported} lacks. */
final class DirectIo {
  private DirectIo() {}

  /**
   * Returns the option.
   *
   * @throws IOException if this runtime has none; callers then write through the page cache
   */
  static OpenOption option() throws IOException {
    try {
      return ExtendedOpenOption.DIRECT;
    } catch (LinkageError e) {
      throw new IOException("direct I/O needs the JDK module jdk.unsupported", e);
    }
  }
}
