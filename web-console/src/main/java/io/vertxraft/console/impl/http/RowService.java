package io.vertxraft.console.impl.http;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftNode;

/**
 * Serves the routes below {@code rows/} for the group of a member. The OpenAPI file has the fields
 * of the requests, whose types have been checked. Its futures do not fail.
 */
public interface RowService {
  /**
   * A response.
   *
   * @param subject the parameters of its audit entry, without keys or values; null for no entry
   */
  record Result(int status, JsonObject body, JsonObject subject) {}

  /** Lists the containers, or a page of rows. */
  Future<Result> read(RaftNode node, JsonObject request);

  /** Puts or removes a row. */
  Future<Result> correct(RaftNode node, JsonObject request);

  /** Retries or removes one task, or a batch of those with a tag. */
  Future<Result> changeTasks(RaftNode node, JsonObject request, boolean isRetry);

  /** Runs a query or a write of the application. */
  Future<Result> call(RaftNode node, JsonObject request);
}
