package io.vertxraft.coordination.impl.host;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.Bootstrap;
import io.vertxraft.Member;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.testkit.FreePorts;
import java.nio.file.Path;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class SharedVoterTest {
  @Test
  void aVoterWaitsForAPredecessorThatIsClosing(@TempDir Path directory) throws TimeoutException {
    CoordinationOptions options =
        new CoordinationOptions()
            .addMember(new Member("n1", "127.0.0.1", FreePorts.next()))
            .setVoterId("n1")
            .setDirectory(directory.toString());
    options.getStorage().setFreeSpaceBytesMin(0);
    options.getRaft().setBootstrap(Bootstrap.AUTO);
    SharedVoter first = SharedVoter.acquire(this, options);
    first.started().await(1, MINUTES);

    Future<Void> closed = first.release(this);
    SharedVoter second = SharedVoter.acquire(this, options);

    try {
      assertThat(second.started().await(1, MINUTES)).isNotSameAs(first.started().result());
      assertThat(closed.succeeded()).isTrue();
    } finally {
      second.release(this).await(1, MINUTES);
    }
  }
}
