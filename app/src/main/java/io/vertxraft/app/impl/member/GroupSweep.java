package io.vertxraft.app.impl.member;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupInfo;
import io.vertxraft.RaftHost;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;

/**
 * Adds up the numbers of all groups of a cluster, one after another. A group that fails does not
 * stop the others.
 */
final class GroupSweep {
  private final Vertx vertx;
  private final String noun;
  private final Function<String, Future<Long>> inGroup;
  private final Promise<Long> done = Promise.promise();
  private long sum;
  private int failures;
  private String firstFailure;

  /** Creates a sweep whose failure names it by a noun, such as "deletion". */
  GroupSweep(Vertx vertx, String noun, Function<String, Future<Long>> inGroup) {
    this.vertx = vertx;
    this.noun = noun;
    this.inGroup = inGroup;
  }

  Future<Long> run(RaftHost host) {
    return idsOf(host, null, new ArrayList<>())
        .compose(
            ids -> {
              next(ids.iterator());
              return done.future();
            });
  }

  private static Future<List<String>> idsOf(RaftHost host, String after, List<String> ids) {
    return host.listGroups(new GroupFilter().setAfter(after).setLimit(GroupFilter.LIMIT_MAX))
        .compose(
            page -> {
              page.groups().stream().map(GroupInfo::groupId).forEach(ids::add);
              return page.next() == null
                  ? Future.succeededFuture(ids)
                  : idsOf(host, page.next(), ids);
            });
  }

  private void next(Iterator<String> ids) {
    if (ids.hasNext()) {
      String id = ids.next();
      inGroup
          .apply(id)
          .onComplete(count -> sum += count, cause -> failed(id, cause))
          .onComplete(ended -> vertx.runOnContext(later -> next(ids)));
    } else if (failures == 0) {
      done.complete(sum);
    } else {
      done.fail(
          new IllegalStateException(
              format(
                  "the %s has not ended in %d groups, so repeat it; the first is %s",
                  noun, failures, firstFailure)));
    }
  }

  private void failed(String id, Throwable cause) {
    if (failures++ == 0) {
      firstFailure = format("'%s': %s", id, cause.getMessage());
    }
  }
}
