package io.vertxraft.runtime.admin;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.purge.PurgeJobs;
import io.vertxraft.impl.purge.PurgeRounds;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.peers.CurrentMembers;
import java.util.Map;
import java.util.function.LongFunction;

/** Purges the members of one group. Confined to the node's context. */
public final class PurgeCalls {
  private static final String PURGE = "purge";
  private static final String INDEX = "index";
  private static final String DONE = "done";

  private final MemberContext parts;
  private final LongFunction<Future<Void>> purge;
  private final PurgeJobs jobs = new PurgeJobs();

  /** Creates the calls, given the purge of this replica up to an index. */
  PurgeCalls(MemberContext parts, LongFunction<Future<Void>> purge) {
    this.parts = parts;
    this.purge = purge;
  }

  /** Purges what precedes an index on every member, and returns those that have not done so. */
  public Future<Map<String, String>> onAllMembers(long index) {
    JsonObject request = JsonObject.of(AdminRequests.CALL, PURGE, INDEX, index);
    return new PurgeRounds(
            parts.scheduler(),
            () -> CurrentMembers.of(parts.options(), parts.core()),
            id ->
                (id.equals(parts.core().nodeId())
                        ? answer(request)
                        : AdminRequests.send(parts, id, request))
                    .map(reply -> reply.getBoolean(DONE)))
        .run();
  }

  public static boolean isPoll(JsonObject request) {
    return PURGE.equals(request.getString(AdminRequests.CALL));
  }

  /** Begins or continues this member's purge. */
  public Future<JsonObject> answer(JsonObject poll) {
    long index = poll.getLong(INDEX);
    return jobs.poll(index, () -> purge.apply(index).compose(done -> parts.storage().scrub()))
        .map(isDone -> JsonObject.of(DONE, isDone));
  }
}
