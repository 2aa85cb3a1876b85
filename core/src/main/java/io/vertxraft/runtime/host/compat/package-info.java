/**
 * Creates groups in a cluster that has no registry yet, whose hosts must work with those of earlier
 * releases.
 *
 * <p>The first initial member coordinates. The others store a <i>prepared</i> replica, which never
 * runs, and return its incarnation. The coordinator's own record is the decision. It holds the
 * <i>charter</i>: a random creation id, which is also the group's identity, the options, and every
 * initial member's incarnation. Each initial member then writes the charter as log entry 1 of term
 * 1, so the first election is an ordinary one, and hosted replicas always run with {@code
 * bootstrap} set to {@code NEVER}.
 *
 * <ul>
 *   <li><b>Invariant.</b> One identity has one first entry, and only the replicas that it binds are
 *       initial members. A prepared replica starts only if another node shows a charter that binds
 *       it. It is discarded only if the charter binds another incarnation, or if the coordinator
 *       has neither decided nor is deciding; after a restart of the coordinator, which may have
 *       lost its disk, all initial members must confirm that. The coordinator decides only while
 *       the caller still waits, so a delayed request creates nothing.
 *   <li><b>Invariant.</b> No group is created while a node that answers holds a replica of that id
 *       or is deciding on it. A coordinator announces its creation before it asks, so of two
 *       concurrent ones at least one sees the other and retries. If a tombstone shows that a
 *       replica has moved away and no replica is found, all nodes must answer, twice alike.
 *   <li><b>Limits.</b> Ids are unique only among nodes that reach each other: groups of the same id
 *       with disjoint initial members can be created on both sides of a partition, or after all
 *       nodes that knew the id have lost their disks. They have different identities and are kept
 *       apart. An initial member that starts on the coordinator's request skips the startup
 *       handshake, having no past. {@code createGroup} can take the obsolete replica of a destroyed
 *       group for an existing group if all nodes with tombstones stay silent for three election
 *       timeouts.
 * </ul>
 */
package io.vertxraft.runtime.host.compat;
