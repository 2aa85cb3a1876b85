/**
 * The internal group that records a cluster's nodes and group ids. <b>One id never has two live
 * groups.</b>
 *
 * <h2>Creation and destruction</h2>
 *
 * <ul>
 *   <li><b>Invariant.</b> A prepared replica starts only under a charter that the registry has
 *       committed, and that binds its incarnation. The registry commits one only if it is complete,
 *       no group occupies the id, and the creation presents the ticket of its reservation. A
 *       released reservation never gets that ticket again, so an abort is final.
 *   <li><b>Invariant.</b> An id becomes free only on proof of its group's terminal entry, or by a
 *       forced destruction. After the latter all hosts report their replicas again, and delete
 *       those of that group.
 *   <li><b>Invariant.</b> A host deletes no replica for a registry whose log lacks the term to
 *       which that host has reported.
 *   <li>Initial members that are down are absent in the charter, and join like any new replica.
 * </ul>
 *
 * <h2>Where replicas should be</h2>
 *
 * <p>Format version 1 adds the nodes' zones and drains, the store's shards, and numbers of replicas
 * that differ from the charters. No safety property rests on them: they direct repairs and reports.
 * Version 2 adds the rebalance, and lets the registry's leader run it and the decommissions. A
 * rebuild carries over all but the numbers and the rebalance.
 *
 * <p>The leader moves no replica because of a roster that its log has not produced. A volume from
 * before a rollback of the cluster can spread such a roster, which the leader then supersedes. The
 * exception is a volume whose replica is the registry's only voter: it replaces a registry that has
 * had no command since the rollback, because the others look like outdated copies.
 *
 * <h2>Building a registry</h2>
 *
 * <p>One node proposes a roster of a higher generation to all nodes that any of them knows. Once
 * all have stored it, the new group starts, and each node reports its catalogue. The registry is
 * complete when all have done so.
 *
 * <ul>
 *   <li><b>Invariant.</b> A complete registry knows every group that has a started replica. A node
 *       that has stored a roster deletes its replica of any earlier registry, and starts no replica
 *       that was prepared earlier unless the new registry knows its group. Until it has reported
 *       its catalogue it keeps removed replicas, so a moving group is not missed.
 *   <li><b>Invariant.</b> No node stores a replica for a host that knows a registry before it has
 *       stored that registry's roster. Replicas without a roster therefore prove an earlier
 *       release, and only such proof lets a host create groups without a registry.
 *   <li><b>Limits.</b> Nodes that are declared lost, or have left, are not waited for. If they
 *       return with a group whose id has been reused, both groups are registered and raise an
 *       alarm. Empty nodes that list only each other cannot be told from a new cluster, so only a
 *       request founds one. A node that only emptied nodes knew is not waited for either. A rebuild
 *       forgets a forced destruction that no replica has learned of. A forced recovery passes the
 *       id to the new group; the former one is registered again once it has a quorum. Identities of
 *       destroyed groups are kept, like tombstones.
 * </ul>
 */
package io.vertxraft.runtime.host.registry;
