package io.vertxraft.tools.verification.bugs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Reports stale bugs at once, while the tests that compile them run only in some builds. */
class SnippetsTest {
  @Test
  void eachSnippetOfAnInjectedBugOccursOnceInItsSource() {
    ProductSources sources = ProductSources.current();
    Stream<PlantedBug> bugs = Stream.concat(BugBank.plantable().stream(), HostBugs.all().stream());

    assertAll(bugs.map(bug -> () -> assertThat(BugPlanter.edit(sources, bug)).isNotEmpty()));
  }
}
