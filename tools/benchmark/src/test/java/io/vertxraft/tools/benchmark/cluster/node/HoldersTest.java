package io.vertxraft.tools.benchmark.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HoldersTest {
  @Test
  void aSecondHolderIsSeenThroughAnotherMapping(@TempDir Path directory) throws IOException {
    Holders one = new Holders(directory.resolve("holders"));
    assertThat(one.enter(3)).isTrue();
    Holders other = new Holders(directory.resolve("holders"));
    assertThat(other.enter(4)).isTrue();
    assertThat(other.enter(3)).isFalse();
    one.leave(3);
    other.leave(3);
    assertThat(other.enter(3)).isTrue();
  }
}
