package io.vertxraft.leveldb.impl.engine;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each kind of element, including those that only other compressors write. */
class SnappyTest {
  private static String uncompress(String hex) {
    ByteBuffer block = ByteBuffer.wrap(HexFormat.of().parseHex(hex.replace(" ", "")));
    return new String(TableReader.uncompress(block).array(), US_ASCII);
  }

  @ParameterizedTest
  @CsvSource({
    "02 04 6162, ab",
    "02 f0 01 6162, ab",
    "02 fc 01000000 6162, ab",
    "07 04 6162 05 02, abababa",
    "05 04 6162 0a 0100, abbbb",
    "03 04 6162 03 02000000, aba"
  })
  void literalsAndCopiesAreExpanded(String block, String original) {
    assertThat(uncompress(block)).isEqualTo(original);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ffffffff07 00 61",
        "03 04 6162",
        "01 04 6162",
        "02 fc ffffffff 6162",
        "07 04 6162 05 00",
        "07 04 6162 05 03",
        "06 04 6162 05 02",
        "03 04 6162 03 ffffffff"
      })
  void aMalformedBlockIsRefused(String block) {
    assertThatThrownBy(() -> uncompress(block)).isInstanceOf(BufferUnderflowException.class);
  }
}
