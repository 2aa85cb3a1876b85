package io.vertxraft.examples.guide;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Command;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.StateMachine;
import io.vertxraft.protocol.IndexGap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

class Locks implements StateMachine {
  private record Holder(long session, long token) {}

  private final Map<String, Holder> holders = new TreeMap<>();
  private long lastToken;

  @Override
  public boolean wantsSessionEnds() {
    return true; // to release the session's locks
  }

  @Override
  public Future<List<Buffer>> apply(List<Command> batch) {
    List<Buffer> replies = new ArrayList<>();
    for (Command command : batch) {
      if (command.isSessionEnd()) {
        holders.values().removeIf(holder -> holder.session() == command.sessionId());
        replies.add(Buffer.buffer());
      } else {
        replies.add(apply(command));
      }
    }
    return Future.succeededFuture(replies);
  }

  /** "lock NAME" returns a fencing token, or 0 if the lock is taken. "unlock NAME" releases it. */
  private Buffer apply(Command command) {
    String[] words = command.payload().toString().split(" ", 2);
    if (words.length < 2 || command.sessionId() == 0) {
      return new CommandRefusedException("MALFORMED", "a session locks and unlocks names")
          .toReply();
    }
    return Buffer.buffer()
        .appendLong(
            words[0].equals("unlock") ? unlock(words[1], command) : lock(words[1], command));
  }

  private long unlock(String name, Command command) {
    Holder holder = holders.get(name);
    boolean isMine = holder != null && holder.session() == command.sessionId();
    return isMine ? holders.remove(name).token() : 0;
  }

  private long lock(String name, Command command) {
    // The floor keeps the tokens rising if the group is restored more than once.
    long token = Math.max(command.index(), IndexGap.counterFloor(command.term()));
    lastToken = Math.max(lastToken + 1, token);
    Holder first = new Holder(command.sessionId(), lastToken);
    Holder holder = holders.computeIfAbsent(name, free -> first);
    return holder.session() == command.sessionId() ? holder.token() : 0;
  }

  @Override
  public Future<Void> saveSnapshot(SnapshotWriter writer) {
    JsonObject held = new JsonObject();
    holders.forEach((name, holder) -> held.put(name, List.of(holder.session(), holder.token())));
    return writer.write(JsonObject.of("lastToken", lastToken, "held", held).toBuffer());
  }

  @Override
  public Future<Void> loadSnapshot(SnapshotReader reader) {
    return reader.load(state -> load(state.toJsonObject()));
  }

  private void load(JsonObject state) {
    lastToken = state.getLong("lastToken");
    holders.clear();
    JsonObject held = state.getJsonObject("held");
    for (String name : held.fieldNames()) {
      JsonArray holder = held.getJsonArray(name);
      holders.put(name, new Holder(holder.getLong(0), holder.getLong(1)));
    }
  }
}
