package io.vertxraft.testkit.explore;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.consensus.LogView;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.IntroductionReply;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.Origin;
import java.lang.reflect.Method;

/**
 * The property that no healthy member is reported as foreign. No node of a search has a wrong
 * directory, so only the loser of two competing bootstraps may reject a peer. The verdicts come
 * from the runtime's own methods, which are called by reflection because they are not public.
 */
final class ForeignRules {
  private static final String HISTORY = "io.vertxraft.runtime.identity.CommonHistory";
  private static final Method LAST_INDEX = method("lastIndex");
  private static final Method LACKS_COMMITTED = method("lacksCommitted");

  /** Reports that a node takes a healthy member for a foreign one. */
  static final class FalseReport extends RuntimeException {
    private static final long serialVersionUID = 1L;

    FalseReport(String peer, String verdict) {
      super(format("healthy member reported as foreign: %s is said to have %s", peer, verdict));
    }
  }

  private ForeignRules() {}

  /** Checks a node that drops a message: it must hold the first entry of another bootstrap. */
  static void requireRival(RaftCore core, NodeDisk disk, String from, Origin sender) {
    MembershipEntry first = core.log().memberships().at(disk.start() + 1);
    if (!first.isKnown() || first.groupId() == sender.groupId()) {
      throw new FalseReport(from, "data of another group");
    }
  }

  /** Checks that the startup handshake finds no conflict in a peer's reply. */
  static void requireSameHistory(
      RaftCore core, String from, Origin sender, IntroductionReply reply) {
    if ((Long) call(LAST_INDEX, core.log(), reply) < 0) {
      throw new FalseReport(from, "a term that starts at another index");
    }
    if ((Boolean) call(LACKS_COMMITTED, core.log(), reply)) {
      throw new FalseReport(from, "a committed entry of another history");
    }
    if (core.bootstrap().hasOtherImport(sender, reply)) {
      throw new FalseReport(from, "imported another backup");
    }
  }

  private static Method method(String name) {
    try {
      Method method =
          Class.forName(HISTORY).getDeclaredMethod(name, LogView.class, IntroductionReply.class);
      method.setAccessible(true);
      return method;
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot find " + HISTORY + "." + name, e);
    }
  }

  private static Object call(Method method, LogView log, IntroductionReply reply) {
    try {
      return method.invoke(null, log, reply);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot call " + method, e);
    }
  }
}
