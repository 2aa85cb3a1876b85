package io.vertxraft.tools.verification.explore;

import static org.junit.jupiter.api.Assertions.assertAll;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class MutationTest {
  @Test
  void eachSnippetOccursOnceInItsSource() {
    assertAll(
        Arrays.stream(Mutation.values())
            .flatMap(mutation -> mutation.edits.stream())
            .map(edit -> edit::apply));
  }
}
