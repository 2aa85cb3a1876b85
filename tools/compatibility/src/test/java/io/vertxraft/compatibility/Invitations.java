package io.vertxraft.compatibility;

import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Expires;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * The application with idempotency keys, tasks and an expiry whose directories are recorded. Names,
 * components and handlers are part of the baselines: add new ones, and change none.
 */
record Invitations(
    @Expires(by = "until") StateMap<String, Invitation> invitations,
    StateMap<String, UUID> receipts) {
  record Invitation(Instant until, Boolean reminds, Integer guests, List<String> notes) {}

  /** Replies with its revision, so a second execution would have another reply. */
  record Invite(String id, Invitation invitation) implements Write<Long> {}

  /** Enqueues a task of each class, and a mail that cannot be delivered. */
  record Announce(String id) implements Write<Void> {}

  record Delivered(String id, UUID task) implements Write<Void> {}

  record Describe() implements Query<List<String>> {}

  record Mail(String id, boolean bounces) {}

  record Letter(String id) {}

  record Visit(String id) {}

  static final RaftModel<Invitations> MODEL =
      RaftModel.transactional(Invitations.class)
          .write("invite", Invite.class, Invitations::invite)
          .writeVoid("announce", Announce.class, Invitations::announce)
          .writeVoid("delivered", Delivered.class, (s, w, ctx) -> s.receipts.put(w.id(), w.task()))
          .query("describe", Describe.class, (state, query) -> state.describe())
          .task("mail", Mail.class)
          .task("letter", Letter.class)
          .task("visit", Visit.class);

  private long invite(Invite invite, WriteContext context) {
    if (invitations.get(invite.id()) != null) {
      throw new CommandRefusedException("EXISTS", "refused at " + context.revision());
    }
    invitations.put(invite.id(), invite.invitation());
    return context.revision();
  }

  private void announce(Announce announce, WriteContext context) {
    context.enqueue(new Mail(announce.id() + "-mail", false));
    context.enqueue(new Mail(announce.id() + "-bounce", true));
    context.enqueue(new Letter(announce.id() + "-größe ☃"));
    context.enqueue(new Visit(announce.id() + "-visit"));
  }

  private List<String> describe() {
    List<String> lines = new ArrayList<>();
    invitations.forEach((id, invitation) -> lines.add("invitation " + id + " " + invitation));
    receipts.forEach((id, task) -> lines.add("receipt " + id + " " + task));
    return lines;
  }
}
