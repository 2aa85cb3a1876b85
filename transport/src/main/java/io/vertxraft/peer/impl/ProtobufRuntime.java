package io.vertxraft.peer.impl;

import static io.vertxraft.impl.text.Text.format;

import com.google.protobuf.GeneratedMessageV3;
import com.google.protobuf.MapFieldBuilder;
import java.util.Objects;

/** Checks the version of protobuf-java, which the application's dependencies select. */
public final class ProtobufRuntime {
  private ProtobufRuntime() {}

  /**
   * Fails now, instead of at each message, if the generated classes cannot run.
   *
   * @throws IllegalStateException naming the supported versions
   */
  public static void require() {
    try {
      // The first class is new in 3.25. The second is missing from 4.26.0 to 4.27.3.
      Objects.requireNonNull(MapFieldBuilder.class);
      Objects.requireNonNull(GeneratedMessageV3.Builder.class);
    } catch (NoClassDefFoundError e) {
      throw new IllegalStateException(
          format(
              "protobuf-java is missing or has an unsupported version (no class %s): depend on"
                  + " com.google.protobuf:protobuf-java 3.25.x, or 4.27.4 or a later 4.x",
              e.getMessage()),
          e);
    }
  }
}
