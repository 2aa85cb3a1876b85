package io.vertxraft.runtime.host.wire;

import io.vertx.core.json.JsonObject;
import io.vertxraft.DrainReport;
import io.vertxraft.HostStatus;
import io.vertxraft.impl.quorum.GroupOverview;
import io.vertxraft.runtime.host.model.NodeMove;
import io.vertxraft.runtime.host.wire.BackupMessages.BackupChunk;
import io.vertxraft.runtime.host.wire.BackupMessages.BackupOffset;
import io.vertxraft.runtime.host.wire.BackupMessages.Fill;
import io.vertxraft.runtime.host.wire.BackupMessages.Ids;
import io.vertxraft.runtime.host.wire.BackupMessages.IdsAfter;
import io.vertxraft.runtime.host.wire.BackupMessages.OpenBackup;
import io.vertxraft.runtime.host.wire.BackupMessages.OpenedBackup;
import io.vertxraft.runtime.host.wire.CreationMessages.Elect;
import io.vertxraft.runtime.host.wire.CreationMessages.Prepare;
import io.vertxraft.runtime.host.wire.CreationMessages.Prepared;
import io.vertxraft.runtime.host.wire.CreationMessages.Start;
import io.vertxraft.runtime.host.wire.HostCall.Codec;
import io.vertxraft.runtime.host.wire.ListingMessages.Changes;
import io.vertxraft.runtime.host.wire.ListingMessages.ChangesSince;
import io.vertxraft.runtime.host.wire.ListingMessages.Followed;
import io.vertxraft.runtime.host.wire.ListingMessages.LiveNodes;
import io.vertxraft.runtime.host.wire.ListingMessages.NotLed;
import io.vertxraft.runtime.host.wire.OperationMessages.Acceptance;
import io.vertxraft.runtime.host.wire.OperationMessages.Duty;
import io.vertxraft.runtime.host.wire.OperationMessages.Finalize;
import io.vertxraft.runtime.host.wire.OperationMessages.Offer;
import io.vertxraft.runtime.host.wire.OperationMessages.Proposal;
import io.vertxraft.runtime.host.wire.OperationMessages.Swept;
import io.vertxraft.runtime.host.wire.OperationMessages.SwitchMode;
import io.vertxraft.runtime.host.wire.RegistryMessages.Applied;
import io.vertxraft.runtime.host.wire.RegistryMessages.Apply;
import io.vertxraft.runtime.host.wire.RegistryMessages.RosterNews;
import io.vertxraft.runtime.host.wire.RegistryMessages.SurveyAnswer;
import io.vertxraft.runtime.host.wire.ReplicaMessages.Answers;
import io.vertxraft.runtime.host.wire.ReplicaMessages.Destroyed;
import io.vertxraft.runtime.host.wire.ReplicaMessages.Join;
import io.vertxraft.runtime.host.wire.ReplicaMessages.Location;
import io.vertxraft.runtime.host.wire.ReplicaMessages.Move;
import io.vertxraft.runtime.host.wire.ReplicaMessages.MoveProgress;
import io.vertxraft.runtime.host.wire.ReplicaMessages.Questions;
import io.vertxraft.runtime.host.wire.ReplicaMessages.Termination;
import java.util.List;
import java.util.Optional;

/** All calls between hosts. {@code HostHandlers} shows which class serves each. */
public final class HostProtocol {
  // --- creation ----------------------------------------------------------------------------------

  public static final HostCall<Prepare, Prepared> PREPARE =
      new HostCall<>(
          "group.create.prepare",
          new Codec<>(Prepare::toJson, Prepare::fromJson),
          new Codec<>(Prepared::toJson, Prepared::fromJson));

  /** Discards a prepared replica. */
  public static final HostCall<GroupRef, Void> ABORT =
      new HostCall<>("group.create.abort", GroupRef.CODEC, Codec.DONE);

  public static final HostCall<Start, Void> START =
      new HostCall<>("group.create.start", new Codec<>(Start::toJson, Start::fromJson), Codec.DONE);

  public static final HostCall<Elect, Void> ELECT =
      new HostCall<>("group.create.elect", new Codec<>(Elect::toJson, Elect::fromJson), Codec.DONE);

  // --- replicas ----------------------------------------------------------------------------------

  public static final HostCall<Questions, Answers> INVENTORY =
      new HostCall<>(
          "replica.inventory",
          new Codec<>(Questions::toJson, Questions::fromJson),
          new Codec<>(Answers::toJson, Answers::fromJson));

  public static final HostCall<GroupRef, Location> LOCATE =
      new HostCall<>("locate", GroupRef.CODEC, new Codec<>(Location::toJson, Location::fromJson));

  /** Tells a leader that the sender has no replica of its group. */
  public static final HostCall<GroupRef, Void> UNKNOWN =
      new HostCall<>("replica.unknown", GroupRef.CODEC, Codec.DONE);

  public static final HostCall<Join, Void> JOIN =
      new HostCall<>("replica.join", new Codec<>(Join::toJson, Join::fromJson), Codec.DONE);

  public static final HostCall<Move, MoveProgress> MOVE =
      new HostCall<>(
          "replica.move",
          new Codec<>(Move::toJson, Move::fromJson),
          new Codec<>(MoveProgress::toJson, MoveProgress::fromJson));

  /** A move without a source. */
  public static final HostCall<Move, MoveProgress> ADD =
      new HostCall<>("replica.add", MOVE.request(), MOVE.reply());

  /** Asks a node to check whether its replica is obsolete. */
  public static final HostCall<GroupRef, Void> AUDIT =
      new HostCall<>("replica.audit", GroupRef.CODEC, Codec.DONE);

  /** Asks a leader to commit the terminal entry. */
  public static final HostCall<GroupRef, Termination> DESTROY =
      new HostCall<>(
          "group.destroy", GroupRef.CODEC, new Codec<>(Termination::toJson, Termination::fromJson));

  public static final HostCall<Destroyed, Void> DESTROYED =
      new HostCall<>(
          "group.destroyed", new Codec<>(Destroyed::toJson, Destroyed::fromJson), Codec.DONE);

  // --- the registry ------------------------------------------------------------------------------

  public static final HostCall<Apply, Applied> APPLY =
      new HostCall<>(
          "registry.apply",
          new Codec<>(Apply::toJson, Apply::fromJson),
          new Codec<>(Applied::toJson, Applied::fromJson));

  public static final HostCall<RosterNews, Void> ROSTER =
      new HostCall<>("registry.roster", RosterNews.CODEC, Codec.DONE);

  public static final HostCall<RosterNews, SurveyAnswer> SURVEY =
      new HostCall<>(
          "registry.survey",
          RosterNews.CODEC,
          new Codec<>(SurveyAnswer::toJson, SurveyAnswer::fromJson));

  /** Asks the first node to build the registry if that is due. */
  public static final HostCall<Void, Void> CHECK =
      new HostCall<>("registry.check", Codec.EMPTY, Codec.DONE);

  // --- operations --------------------------------------------------------------------------------

  public static final HostCall<Duty, DrainReport> BEGIN =
      new HostCall<>(
          "operation.begin", Duty.CODEC, new Codec<>(DrainReport::toJson, DrainReport::fromJson));

  /** The reply is empty if the node does not have the operation. */
  public static final HostCall<Duty, Optional<DrainReport>> REPORT =
      new HostCall<>(
          "operation.report",
          Duty.CODEC,
          new Codec<>(
              report -> report.map(DrainReport::toJson).orElseGet(JsonObject::new),
              json ->
                  json.containsKey("kind")
                      ? Optional.of(DrainReport.fromJson(json))
                      : Optional.empty()));

  /** Asks the registry's leader for the steps that an operation would make. */
  public static final HostCall<Proposal, DrainReport> PLAN =
      new HostCall<>(
          "operation.plan", new Codec<>(Proposal::toJson, Proposal::fromJson), BEGIN.reply());

  /** Asks the registry's leader how far a recorded operation has come. */
  public static final HostCall<Duty, Optional<DrainReport>> PROGRESS =
      new HostCall<>("operation.progress", Duty.CODEC, REPORT.reply());

  public static final HostCall<Duty, Void> CANCEL =
      new HostCall<>("operation.cancel", Duty.CODEC, Codec.DONE);

  /** Tells a node that a step waits for its heap, which may hold garbage. */
  public static final HostCall<Void, Void> COLLECT_GARBAGE =
      new HostCall<>("heap.collect", Codec.EMPTY, Codec.DONE);

  /** Tells a node that a step waits because of its replica's size, which includes the log. */
  public static final HostCall<GroupRef, Void> SAVE_SNAPSHOT =
      new HostCall<>("replica.snapshot", GroupRef.CODEC, Codec.DONE);

  public static final HostCall<Offer, Acceptance> OFFER =
      new HostCall<>(
          "leaderships",
          new Codec<>(Offer::toJson, Offer::fromJson),
          new Codec<>(Acceptance::toJson, Acceptance::fromJson));

  public static final HostCall<SwitchMode, Swept> SWITCH_MODE =
      new HostCall<>(
          "readOnly", new Codec<>(SwitchMode::toJson, SwitchMode::fromJson), Swept.CODEC);

  public static final HostCall<Finalize, Swept> FINALIZE =
      new HostCall<>(
          "finalizeUpgrade", new Codec<>(Finalize::toJson, Finalize::fromJson), Swept.CODEC);

  /**
   * Begins or continues the purge with this number on a node, which replies whether it has ended.
   */
  public static final HostCall<Long, Boolean> PURGE =
      new HostCall<>(
          "purge",
          new Codec<>(id -> JsonObject.of("id", id), json -> json.getLong("id")),
          new Codec<>(isDone -> JsonObject.of("done", isDone), json -> json.getBoolean("done")));

  // --- listings ----------------------------------------------------------------------------------

  public static final HostCall<LiveNodes, Void> NODES =
      new HostCall<>("nodes", new Codec<>(LiveNodes::toJson, LiveNodes::fromJson), Codec.DONE);

  /** Asks for the addresses of a node that its next move must replace. */
  public static final HostCall<String, List<NodeMove>> ADDRESSES =
      new HostCall<>(
          "node.addresses",
          new Codec<>(id -> JsonObject.of("node", id), json -> json.getString("node")),
          new Codec<>(ListingMessages::encodeMoves, ListingMessages::decodeMoves));

  public static final HostCall<Followed, NotLed> COMPARE_LEADERS =
      new HostCall<>(
          "leaders.compare",
          new Codec<>(Followed::toJson, Followed::fromJson),
          new Codec<>(NotLed::toJson, NotLed::fromJson));

  public static final HostCall<ChangesSince, Changes> CHANGES =
      new HostCall<>(
          "replicas",
          new Codec<>(ChangesSince::toJson, ChangesSince::fromJson),
          new Codec<>(Changes::toJson, Changes::fromJson));

  public static final HostCall<Void, HostStatus> STATUS =
      new HostCall<>(
          "status",
          Codec.EMPTY,
          new Codec<>(ListingMessages::encodeStatus, ListingMessages::decodeStatus));

  /** Only the registry's leader reports any. */
  public static final HostCall<Void, GroupOverview.Lost> LOST_GROUPS =
      new HostCall<>(
          "lostGroups",
          Codec.EMPTY,
          new Codec<>(ListingMessages::encodeLost, ListingMessages::decodeLost));

  // --- backups -----------------------------------------------------------------------------------

  /** Only a replica of the registry answers. */
  public static final HostCall<IdsAfter, Ids> REGISTERED =
      new HostCall<>(
          "registry.groups",
          new Codec<>(IdsAfter::toJson, IdsAfter::fromJson),
          new Codec<>(Ids::toJson, Ids::fromJson));

  public static final HostCall<OpenBackup, OpenedBackup> OPEN_BACKUP =
      new HostCall<>(
          "backup.open",
          new Codec<>(OpenBackup::toJson, OpenBackup::fromJson),
          new Codec<>(OpenedBackup::toJson, OpenedBackup::fromJson));

  public static final HostCall<BackupOffset, BackupChunk> READ_BACKUP =
      new HostCall<>(
          "backup.read",
          BackupOffset.CODEC,
          new Codec<>(BackupChunk::toJson, BackupChunk::fromJson));

  public static final HostCall<BackupOffset, Void> CLOSE_BACKUP =
      new HostCall<>("backup.close", BackupOffset.CODEC, Codec.DONE);

  public static final HostCall<Fill, Void> FILL =
      new HostCall<>("group.create.fill", new Codec<>(Fill::toJson, Fill::fromJson), Codec.DONE);

  private HostProtocol() {}
}
