/**
 * Change feeds, watches and state transfers, for local and remote readers. {@code ChangeFeeds} is
 * the entry.
 *
 * <p>May call {@code apply}, {@code calls}, {@code command}, {@code context}, {@code events},
 * {@code hosting}, {@code meters}, {@code peers} and {@code read}.
 *
 * <p><b>A watch reads its state linearizably.</b> The state after a gap or failover is then never
 * older than anything delivered.
 *
 * <p><b>Clients pull feeds in pages.</b> The client's index is the only state, so any member can
 * serve the next page, and a paused reader requests nothing. Throughput is limited to one page per
 * round trip.
 *
 * <p><b>A state transfer restarts after a failover</b>, because another member's state has another
 * index and need not be byte-identical. Clients with the same query share the member's copy.
 *
 * <p><b>Feeds fail only once a removed member has no leader</b>, because a re-added node replays
 * its former removal while catching up.
 */
package io.vertxraft.runtime.feed;
