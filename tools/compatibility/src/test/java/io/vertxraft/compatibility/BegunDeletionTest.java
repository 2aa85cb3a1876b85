package io.vertxraft.compatibility;

import static io.vertxraft.compatibility.BegunDeletion.FIRST;
import static io.vertxraft.compatibility.BegunDeletion.ROWS;
import static io.vertxraft.compatibility.BegunDeletion.SECOND;
import static io.vertxraft.compatibility.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftModel;
import io.vertxraft.compatibility.BegunDeletion.Count;
import io.vertxraft.compatibility.BegunDeletion.Counts;
import io.vertxraft.compatibility.BegunDeletion.Deposit;
import io.vertxraft.compatibility.BegunDeletion.First;
import io.vertxraft.compatibility.BegunDeletion.Noted;
import io.vertxraft.tools.harness.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Continues on a directory in which 48659092 has deleted only a part of the discarded values. */
class BegunDeletionTest {
  private final int port = FreePorts.next();
  @TempDir Path directory;

  private <T> T call(RaftModel<?> release, Function<RaftApp<?>, Future<T>> call) {
    String data = directory.resolve("n1").toString();
    return BegunDeletion.run(release, data, port, app -> result(call.apply(app)));
  }

  private Counts afterRollback() {
    RaftModel<?> retiring = FIRST.retire(Noted.class, "note").retire(First.class, "coupons");
    return call(retiring, app -> app.read(new Count()));
  }

  @Test
  void the_remaining_values_stay_until_they_are_deleted_on_request() throws IOException {
    Cluster.unzip(
        EarlierRelease.COMMIT_48659092.file("transactional/begun-deletion.zip"), directory);

    long balance = call(SECOND, app -> app.apply(new Deposit(ROWS - 1)));
    assertThat(balance).isEqualTo(2);
    // 48659092 has deleted the coupons and 2048 notes.
    assertThat(afterRollback()).isEqualTo(new Counts(ROWS + 2, ROWS - 2048, 0));

    long kept = call(SECOND, RaftApp::deleteDiscarded);
    assertThat(kept).isZero();
    assertThat(afterRollback()).isEqualTo(new Counts(ROWS + 2, 0, 0));
  }
}
