package io.vertxraft.leveldb.impl.engine;

import java.io.IOException;

/** Runs calls one at a time until one has succeeded, and concurrently from then on. */
final class FirstCall {
  interface Call<T> {
    T run() throws IOException;
  }

  private volatile boolean succeeded;

  <T> T run(Call<T> call) throws IOException {
    if (!succeeded) {
      synchronized (this) {
        if (!succeeded) {
          T result = call.run();
          succeeded = true;
          return result;
        }
      }
    }
    return call.run();
  }
}
