package io.vertxraft.runtime.host;

import io.vertx.core.Future;
import io.vertxraft.runtime.host.backup.BackupServer;
import io.vertxraft.runtime.host.balancing.HostOperations;
import io.vertxraft.runtime.host.lifecycle.GroupLifecycle;
import io.vertxraft.runtime.host.link.HostCalls;
import io.vertxraft.runtime.host.registry.RegisteredGroups;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.routing.GroupRouter;
import io.vertxraft.runtime.host.wire.HostProtocol;

/** Assigns each call of the {@link HostProtocol} to the component that serves it. */
final class HostHandlers {
  private HostHandlers() {}

  static void register(
      HostParts parts, GroupRouter router, GroupLifecycle lifecycle, HostOperations operations) {
    HostCalls calls = parts.calls();
    GroupLifecycle.Servers groups = lifecycle.servers();
    HostOperations.Servers node = operations.servers();

    calls.handle(HostProtocol.PREPARE, groups.founders()::prepare);
    calls.handle(HostProtocol.ABORT, groups.founders()::abort);
    calls.handle(HostProtocol.FILL, groups.founders()::fill);
    calls.handle(HostProtocol.START, groups.founders()::start);
    calls.handle(HostProtocol.ELECT, groups.founders()::elect);

    calls.handleFrom(HostProtocol.INVENTORY, groups.inventory()::answer);
    calls.handle(HostProtocol.LOCATE, router::describe);
    calls.handleFrom(HostProtocol.UNKNOWN, groups.joins()::memberLacksReplica);
    calls.handle(HostProtocol.JOIN, groups.joins()::join);
    calls.handle(HostProtocol.MOVE, groups.moves()::step);
    calls.handle(HostProtocol.ADD, groups.moves()::step);
    calls.handle(HostProtocol.AUDIT, groups.audit()::requested);
    calls.handle(HostProtocol.DESTROY, groups.destruction()::terminate);
    calls.handle(HostProtocol.DESTROYED, groups.destruction()::destroyed);

    calls.handle(HostProtocol.APPLY, lifecycle.registry().server()::serve);
    calls.handle(HostProtocol.ROSTER, news -> parts.cluster().adopt(news.roster()));
    calls.handle(HostProtocol.SURVEY, groups.founding()::accept);
    calls.handle(HostProtocol.CHECK, none -> groups.founding().check());

    calls.handle(HostProtocol.BEGIN, node.duties()::begin);
    calls.handle(HostProtocol.REPORT, node.duties()::report);
    calls.handle(HostProtocol.PLAN, node.reconciler()::plan);
    calls.handleFrom(HostProtocol.PROGRESS, node.reconciler()::progress);
    calls.handle(HostProtocol.CANCEL, node.duties()::cancel);
    calls.handle(HostProtocol.COLLECT_GARBAGE, none -> operations.collectGarbage());
    calls.handle(HostProtocol.SAVE_SNAPSHOT, group -> operations.saveSnapshot(group.groupId()));
    calls.handleFrom(HostProtocol.OFFER, node.offers()::answer);
    calls.handle(HostProtocol.SWITCH_MODE, node.readOnly()::batch);
    calls.handle(HostProtocol.FINALIZE, node.upgrade()::batch);
    calls.handle(HostProtocol.PURGE, node.purge()::poll);

    calls.handleFrom(HostProtocol.NODES, parts.liveness()::listed);
    calls.handle(HostProtocol.ADDRESSES, id -> Future.succeededFuture(parts.nodes().history(id)));
    calls.handleFrom(HostProtocol.COMPARE_LEADERS, parts.liveness().digests()::compare);
    calls.handle(HostProtocol.CHANGES, node.feed()::page);
    calls.handle(HostProtocol.STATUS, none -> operations.status());
    calls.handle(HostProtocol.LOST_GROUPS, none -> node.lost().compare());

    BackupServer backups = new BackupServer(parts);
    calls.handle(HostProtocol.REGISTERED, request -> RegisteredGroups.page(parts, request));
    calls.handle(HostProtocol.OPEN_BACKUP, backups::open);
    calls.handleFrom(HostProtocol.READ_BACKUP, backups::read);
    calls.handle(HostProtocol.CLOSE_BACKUP, backups::close);
  }
}
