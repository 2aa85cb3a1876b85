package io.vertxraft.app.impl.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.core.StreamWriteFeature;

/** The settings for reading and writing JSON of any size. */
final class JsonText {
  /** A value that one member has accepted must be readable by all, whatever its size. */
  static final StreamReadConstraints UNLIMITED =
      StreamReadConstraints.builder()
          .maxStringLength(Integer.MAX_VALUE)
          .maxNameLength(Integer.MAX_VALUE)
          .maxNumberLength(Integer.MAX_VALUE)
          .build();

  private JsonText() {}

  /** Returns a factory without limits, whose numbers are the same on every JDK. */
  static JsonFactory textFactory() {
    return JsonFactory.builder()
        .streamReadConstraints(UNLIMITED.rebuild().maxNestingDepth(Integer.MAX_VALUE).build())
        .streamWriteConstraints(
            StreamWriteConstraints.builder().maxNestingDepth(Integer.MAX_VALUE).build())
        .enable(StreamReadFeature.USE_FAST_BIG_NUMBER_PARSER)
        .enable(StreamWriteFeature.USE_FAST_DOUBLE_WRITER)
        .build();
  }
}
