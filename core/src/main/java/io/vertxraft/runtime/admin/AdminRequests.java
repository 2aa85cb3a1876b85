package io.vertxraft.runtime.admin;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.VertxException;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.MemberAdmin;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.RaftNode;
import io.vertxraft.impl.options.SettingsCheck;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.ForwardReply;
import io.vertxraft.protocol.ForwardRequest;
import io.vertxraft.runtime.calls.GuardedCalls;
import io.vertxraft.runtime.command.ForwardReplies;
import io.vertxraft.runtime.context.MemberContext;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Function;

/**
 * Encodes, sends and executes the calls of {@link MemberAdmin}, and carries the polls of {@link
 * ForwardDrain} and {@link BootstrapCalls}.
 *
 * <p>A call is a JSON object in a {@link ForwardRequest} of type envelope, whose receiver already
 * drops duplicates. The payload begins with a tag that is no envelope version.
 */
public final class AdminRequests implements MemberAdmin, SettingsCheck {
  /** The field that names a request's call. */
  static final String CALL = "call";

  private static final byte TAG = 'A';
  private static final int BYTES_MAX = 16 * 1024;
  private static final String TRANSFER = "transfer";
  private static final String ELECTION = "election";
  private static final String RECONFIGURE = "reconfigure";
  private static final String CHECK_SETTINGS = "checkSettings";
  private static final String SETTINGS = "settings";
  private static final String FINALIZE = "finalizeUpgrade";
  private static final String FORMAT_VERSION = "formatVersion";

  private final Function<JsonObject, Future<JsonObject>> member;

  /** Creates a handle whose requests {@code member} delivers. */
  public AdminRequests(Function<JsonObject, Future<JsonObject>> member) {
    this.member = member;
  }

  @Override
  public Future<Void> transferLeadership(String targetId) {
    return member.apply(transfer(Objects.requireNonNull(targetId, "targetId"))).mapEmpty();
  }

  @Override
  public Future<Void> transferLeadership() {
    return member.apply(transfer(null)).mapEmpty();
  }

  @Override
  public Future<Void> triggerElection() {
    return member.apply(JsonObject.of(CALL, ELECTION)).mapEmpty();
  }

  @Override
  public Future<Void> reconfigure(JsonObject changes) {
    return member.apply(JsonObject.of(CALL, RECONFIGURE, "changes", changes.copy())).mapEmpty();
  }

  /** A call of its own, because an earlier release would ignore a flag and apply the changes. */
  @Override
  public Future<Void> checkSettings(JsonObject changes) {
    return member.apply(JsonObject.of(CALL, CHECK_SETTINGS, "changes", changes.copy())).mapEmpty();
  }

  @Override
  public Future<JsonObject> settings() {
    return member.apply(JsonObject.of(CALL, SETTINGS));
  }

  /** Returns the request to transfer leadership; a null target is the best candidate. */
  static JsonObject transfer(String targetId) {
    return new JsonObject().put(CALL, TRANSFER).put("target", targetId);
  }

  /** Asks the leader to finalize the upgrade. Call it on the node's context. */
  public static Future<Integer> finalizeUpgrade(MemberContext parts, String leader) {
    return send(parts, leader, JsonObject.of(CALL, FINALIZE))
        .map(result -> result.getInteger(FORMAT_VERSION));
  }

  /** Sends a request to a peer. Call it on the node's context. */
  static Future<JsonObject> send(MemberContext parts, String peer, JsonObject request) {
    // A read is answered at once, so an unreachable member is reported early.
    String call = request.getString(CALL);
    long timeoutMs =
        SETTINGS.equals(call) || CHECK_SETTINGS.equals(call) || BootstrapCalls.isPoll(request)
            ? parts.options().getElectionTimeoutMs()
            : parts.options().getApplyTimeoutMs();
    byte[] payload = Buffer.buffer().appendByte(TAG).appendBuffer(request.toBuffer()).getBytes();
    return parts
        .peers()
        .administer(peer, parts.core().term(), payload, timeoutMs)
        .compose(reply -> result(peer, reply));
  }

  private static Future<JsonObject> result(String peer, ForwardReply reply) {
    if (reply.outcome() != ForwardReply.Outcome.APPLIED) {
      return Future.failedFuture(ForwardReplies.failureOf(peer, reply));
    }
    JsonObject answer = new JsonObject(Buffer.buffer(reply.reply()));
    if (answer.containsKey("result")) {
      return Future.succeededFuture(answer.getJsonObject("result"));
    }
    String message = peer + ": " + answer.getString("error");
    return Future.failedFuture(
        answer.getBoolean("invalid", false)
            ? new IllegalArgumentException(message)
            : new VertxException(message, true));
  }

  private static Rejected unsupported(String nodeId) {
    return new Rejected(
        Rejected.Reason.VERSION_UNSUPPORTED,
        format(
            "%s runs a release that does not accept this request from another member: upgrade it, or"
                + " use its own console",
            nodeId),
        null);
  }

  public static boolean isAdmin(ForwardRequest request) {
    return request.type() == EntryType.ENVELOPE
        && request.command().length > 0
        && request.command()[0] == TAG;
  }

  /** Executes a peer's request. Fails only with {@link Rejected} or {@link Unknown}. */
  public static Future<Buffer> answer(
      byte[] payload, Function<JsonObject, Future<JsonObject>> executor) {
    return GuardedCalls.guarded(() -> executor.apply(decode(payload)))
        .map(result -> new JsonObject().put("result", result))
        .recover(
            cause ->
                cause instanceof Rejected || cause instanceof Unknown
                    ? Future.failedFuture(cause)
                    : Future.succeededFuture(
                        new JsonObject()
                            .put("error", cause.getMessage())
                            .put("invalid", cause instanceof IllegalArgumentException)))
        .map(JsonObject::toBuffer);
  }

  private static JsonObject decode(byte[] payload) {
    if (payload.length > BYTES_MAX) {
      throw new IllegalArgumentException(
          format("the request has %d bytes; the limit is %d", payload.length, BYTES_MAX));
    }
    return new JsonObject(Buffer.buffer(Arrays.copyOfRange(payload, 1, payload.length)));
  }

  /** Executes a request on this member; the result is null for calls that have none. */
  public static Future<JsonObject> execute(RaftNode node, SettingsCheck check, JsonObject request) {
    String target = request.getString("target");
    return switch (String.valueOf(request.getString(CALL))) {
      case TRANSFER ->
          (target == null ? node.transferLeadership() : node.transferLeadership(target)).mapEmpty();
      case ELECTION -> node.triggerElection().mapEmpty();
      case RECONFIGURE -> node.reconfigure(request.getJsonObject("changes")).mapEmpty();
      case CHECK_SETTINGS -> check.checkSettings(request.getJsonObject("changes")).mapEmpty();
      case SETTINGS -> Future.succeededFuture(RuntimeOptions.of(node.options()));
      case FINALIZE ->
          node.finalizeUpgrade().map(version -> JsonObject.of(FORMAT_VERSION, version));
      default -> Future.failedFuture(unsupported(node.nodeId()));
    };
  }
}
