/**
 * The soak test: four long-lived deployments under steady load and random faults, whose use of
 * resources must level off.
 *
 * <p>Each deployment starts on the earlier release, and is upgraded and finalized. Both {@code
 * RaftApp}s then convert to a row state, one goes on to a transactional model, and the voters gain
 * two witnesses. Then they take turns with {@code kill}, {@code pause}, {@code full-disk}, {@code
 * lost-disk}, an older volume under {@code STRICT}, a partition in one or both directions, a move
 * of a replica or the leadership, the replacement of a lost host, a quorum that needs both
 * witnesses, and a backup that is restored as a new group. The checks follow each event, with a
 * limit of 60 election timeouts, and also cover timers and events.
 *
 * <p>One member of each deployment, and one witness, are never restarted after the upgrades. Their
 * live heap, descriptors, threads and disk use are printed after each event. In a run of at least
 * 45 minutes, the peak of the last third must not exceed that of the second by more than 10 % plus
 * 4 MiB of heap, 16 descriptors, 4 threads or 128 MiB of disk.
 */
package io.vertxraft.tools.endurance.soak;
