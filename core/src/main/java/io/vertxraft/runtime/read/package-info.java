/**
 * The read path: takes a query to the index at which it may run, and publishes the lease. {@code
 * ReadSubsystem} is the entry.
 *
 * <p>May call {@code apply}, {@code calls}, {@code context}, {@code events}, {@code hosting},
 * {@code meters}, {@code peers} and {@code recovery}.
 *
 * <p><b>Reads need no log entry.</b> {@code ReadRouter} obtains a read index from a heartbeat round
 * (ReadIndex) or the lease, and {@code WaitingQueries} runs the query once that index is applied.
 */
package io.vertxraft.runtime.read;
