package io.vertxraft.testkit.impl.oracle;

import io.vertxraft.testkit.impl.LogChain;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * I4, Log Matching (§5.3): if two logs hold an entry with the same index and term, they are the
 * same up to it. Every entry that enters a log is checked once, in constant time.
 */
public final class LogMatching implements Oracle {
  /** Larger indexes follow a gap, and are not kept in the arrays. */
  private static final long DENSE_INDEX_MAX = 1 << 24;

  private final OracleContext context;
  private final Map<Position, Long> others = new HashMap<>();
  private long[] firstTerms = new long[64];
  private long[] firstChains = new long[64];

  /** Creates the oracle for a run. */
  public LogMatching(OracleContext context) {
    this.context = context;
  }

  /** A position of which an index has a second, third, ... version. */
  private record Position(long index, long term) {}

  @Override
  public String id() {
    return "I4";
  }

  @Override
  public void logChanged(NodeProbe node, long fromIndex) {
    LogChain log = node.log();
    for (long index = Math.max(fromIndex, log.firstIndex()); index <= log.lastIndex(); index++) {
      long term = log.termAt(index);
      long chain = log.chainHashAt(index);
      if (knownChain(index, term, chain) != chain) {
        throw context.violation(
            id(),
            "the log of %s up to entry %d/%d (term/index) differs from an earlier log"
                + " with that entry",
            node.nodeId(),
            term,
            index);
      }
    }
  }

  /** Returns the chain first seen at a position; remembers {@code chain} if there is none. */
  private long knownChain(long index, long term, long chain) {
    if (index > DENSE_INDEX_MAX) {
      return otherChain(index, term, chain);
    }
    int slot = (int) index - 1;
    if (slot >= firstTerms.length) {
      int length = Math.max(slot + 1, firstTerms.length * 2);
      firstTerms = Arrays.copyOf(firstTerms, length);
      firstChains = Arrays.copyOf(firstChains, length);
    }
    if (firstTerms[slot] == 0) {
      firstTerms[slot] = term;
      firstChains[slot] = chain;
      return chain;
    }
    if (firstTerms[slot] == term) {
      return firstChains[slot];
    }
    return otherChain(index, term, chain);
  }

  private long otherChain(long index, long term, long chain) {
    Long known = others.putIfAbsent(new Position(index, term), chain);
    return known == null ? chain : known;
  }
}
