package io.vertxraft.coordination.sim;

import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Registration;
import io.vertxraft.coordination.impl.codec.Views;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The group has no registration whose removal was answered, or whose session has ended. */
final class RegistrationOracle {
  static final String ADDRESS = "orders";

  private final Run run;
  private final Replay replay;
  private final Set<Views.Subscriber> removed = new HashSet<>();

  /** The sessions of the registrations that were applied, until those sessions end. */
  private final Map<Long, Long> sessions = new HashMap<>();

  private long lastSeq;

  RegistrationOracle(Run run, Replay replay) {
    this.run = run;
    this.replay = replay;
  }

  /** Returns a registration that is unique among all clients. */
  Registration next() {
    return new Registration(ADDRESS, ++lastSeq);
  }

  void observe(Replay.Step step) {
    long session = step.command().sessionId();
    if (step.op() instanceof Op.Register register && step.reply().isOk()) {
      register.registrations().forEach(each -> sessions.put(each.seq(), session));
      check();
    } else if (step.command().isSessionEnd()) {
      sessions.values().removeIf(owner -> owner == session);
      check();
    }
  }

  void removed(SimClient client, Registration registration) {
    removed.add(new Views.Subscriber(client.id, registration.seq()));
    check();
  }

  private void check() {
    for (Views.Subscriber each : replay.query(new Query.Address(Run.CLUSTER, ADDRESS))) {
      run.check(
          !removed.contains(each) && sessions.containsKey(each.seq()),
          Rule.REGISTRATION,
          "%s is left over",
          each);
    }
  }
}
