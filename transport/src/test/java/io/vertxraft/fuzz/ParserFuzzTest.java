package io.vertxraft.fuzz;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Whatever bytes arrive, each {@link Parser} accepts them or refuses them properly. Replays the
 * seeds and the findings under {@code resources}; with {@code JAZZER_FUZZ=1} it looks for more. One
 * target serves all parsers, because Jazzer fuzzes only one per JVM.
 */
@Tag("fuzz")
class ParserFuzzTest {
  private static final List<Parser> PARSERS = List.of(Parser.values());
  private static final Map<Parser, Long> EXECUTIONS = new EnumMap<>(Parser.class);
  private static final Logger ROOT = Logger.getLogger("");

  @TempDir static Path directory;
  private static Level level;

  @BeforeAll
  static void silenceWarnings() {
    level = ROOT.getLevel();
    ROOT.setLevel(Level.SEVERE);
  }

  @AfterAll
  static void report() {
    ROOT.setLevel(level);
    System.out.println("Executions: " + EXECUTIONS);
  }

  static List<byte[]> seeds() throws IOException {
    List<byte[]> seeds = new ArrayList<>();
    for (Parser parser : PARSERS) {
      byte selector = (byte) PARSERS.indexOf(parser);
      Seeds.of(parser)
          .forEach(
              seed -> seeds.add(Buffer.buffer().appendByte(selector).appendBytes(seed).getBytes()));
    }
    return seeds;
  }

  @MethodSource("seeds")
  @FuzzTest(maxDuration = "5m")
  void inputIsAcceptedOrRefused(byte[] input) {
    if (input != null && input.length > 0 && Byte.toUnsignedInt(input[0]) < PARSERS.size()) {
      Parser parser = PARSERS.get(input[0]);
      EXECUTIONS.merge(parser, 1L, Long::sum);
      parser.refuses(Arrays.copyOfRange(input, 1, input.length), directory);
    }
  }
}
