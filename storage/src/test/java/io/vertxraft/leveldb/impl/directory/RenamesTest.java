package io.vertxraft.leveldb.impl.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class RenamesTest {
  private final IOException sharing = new FileSystemException("a", "b", "Sharing violation");
  private int pauses;

  private void rename(IOException... outcomes) throws IOException {
    Queue<IOException> failures = new ArrayDeque<>(List.of(outcomes));
    Renames.retry(
        () -> {
          if (!failures.isEmpty()) {
            throw failures.remove();
          }
        },
        3,
        () -> pauses++);
  }

  @Test
  void aRenameOfAnOpenFileIsRetried() throws IOException {
    rename(sharing, new AccessDeniedException("a"));
    assertThat(pauses).isEqualTo(2);
  }

  @Test
  void theLastAttemptFailsTheRename() {
    assertThatThrownBy(() -> rename(sharing, sharing, sharing)).isSameAs(sharing);
  }

  @Test
  void aMissingFileIsReportedAtOnce() {
    assertThatThrownBy(() -> rename(new NoSuchFileException("a")))
        .isInstanceOf(NoSuchFileException.class);
    assertThat(pauses).isZero();
  }
}
