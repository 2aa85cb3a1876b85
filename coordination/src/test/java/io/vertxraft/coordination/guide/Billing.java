package io.vertxraft.coordination.guide;

import io.vertx.core.Future;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.coordination.Election;
import java.util.function.LongConsumer;

/** Starts and stops a service as this node gains and loses the leadership. */
public class Billing {
  public static Future<Election> join(
      Coordination coordination, LongConsumer start, Runnable stop) {
    Election election =
        coordination
            .election("billing")
            .onElected(term -> start.accept(term.fencingToken()))
            .onRevoked(stop);
    return election.campaign().map(election);
  }
}
