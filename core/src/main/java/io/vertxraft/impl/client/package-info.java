/**
 * Implements local and remote sessions, retries and the event bus channel. Internal; the API is
 * {@link io.vertxraft.RaftSession} and {@link io.vertxraft.RaftClient}.
 *
 * <p><b>A session's deadline counts from the sending of an answered attempt.</b> Every successful
 * attempt, including a deduplicated retry, has its own log entry, which the leader stamps after the
 * sending.
 *
 * <p><b>Clients long-poll the member list</b> with one {@code MEMBERS} call each. All members could
 * be replaced between periodic polls, and a version in replies would not reach idle clients. Listed
 * addresses are hints: seeds are kept, and each node must prove its id and group identity.
 */
package io.vertxraft.impl.client;
