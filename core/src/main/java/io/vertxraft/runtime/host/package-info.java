/**
 * The host of many groups: node liveness, the lifecycle of replicas, routing and operations.
 *
 * <p>May call {@code calls}, {@code command}, {@code context}, {@code events}, {@code format},
 * {@code hosting}, {@code identity}, {@code meters}, {@code node}, {@code peers} and {@code
 * snapshot}.
 *
 * <h2>Idle groups</h2>
 *
 * <p>The leader of an idle group flags ordinary heartbeats until every live follower has
 * acknowledged the same last index; then all of them cancel their timers. Each ping has a hash of
 * the groups that its sender leads, because a leader can step down while its node lives.
 *
 * <ul>
 *   <li><b>Progress.</b> Once faults end, every group gets a leader and equal logs without client
 *       traffic. Only the leader's newest round stops a follower's timer, and any other Raft
 *       message restarts it. A follower that wakes while its leader's node is up wakes the leader
 *       too, so that one member without a link to the leader cannot depose it. A member whose node
 *       is not in the node list keeps its group awake, because no ping would report its return.
 * </ul>
 *
 * <p><b>All known nodes ping each other</b>, whether or not they share a group, because placement
 * and the node list need empty nodes too. Pings carry the sender's address, so a cluster grows
 * without restarts. They never change the address of a known node; a {@code NodeMove} does.
 *
 * <p><b>Only commands and reads keep a group awake for the whole idle period</b>, and leaders do
 * not wait for a node that is opening or closing its replicas. One restart would otherwise keep all
 * its groups awake at once, and their heartbeats would overload the cluster.
 *
 * <p><b>A leaderless replica is nearly free.</b> It queries its peers only during the startup
 * handshake, waits for a restarting peer to introduce itself, and has no periodic health timer.
 * Without a live quorum it still campaigns, because pings may be wrong, but all such replicas of an
 * event loop together make at most 50 attempts per election timeout.
 *
 * <h2>Creation</h2>
 *
 * <p>The {@linkplain io.vertxraft.runtime.host.registry registry} decides creations. A cluster
 * whose upgrade is not finalized has none, and creates no groups. Its hosts still resolve the
 * replicas that an earlier release has prepared, whose first initial member decided the creation:
 * such a replica starts if another node shows a charter that binds it, and is discarded if that
 * coordinator has neither decided nor is deciding.
 *
 * <h2>Raft messages create no replica</h2>
 *
 * <p>A host answers a leader's message for an unknown group with "unknown group". The leader takes
 * a ReadIndex, and requests a <i>joining</i> replica if its committed configuration lists that
 * node. The index of that configuration is the replica's <i>admission</i>. This fills both the
 * target of a move and a node that has lost its disk. A leader that runs no host cannot request a
 * replica, so the answer then goes to the hosts, and one of the group's followers takes over the
 * leadership.
 *
 * <ul>
 *   <li><b>Invariant.</b> A joining replica has a new incarnation and an empty log, accepts only
 *       the identity that it was created for, and never votes for an empty candidate. A request
 *       creates none if a tombstone of that identity is at least as new as its admission.
 * </ul>
 *
 * <h2>A group ends with a terminal entry</h2>
 *
 * <ul>
 *   <li><b>Invariant.</b> No member applies the terminal entry or a later one. No snapshot
 *       therefore covers it, and a follower that installs a snapshot still finds it in the log. A
 *       tombstone of a destroyed group is written only by a replica that knows the entry to be
 *       committed, or that has learned this from another node. Tombstones are permanent, and name
 *       the identity, so they do not affect a group that reuses the id or continues it after a
 *       forced recovery. A replica that a host has created ignores claims that it is a second
 *       group, which the old leader of a destroyed group would make.
 *   <li><b>Invariant.</b> A tombstone is durable before {@code StateMachine.destroy()} is called,
 *       and that call succeeds before log and snapshots are deleted. Both steps are repeated after
 *       a crash, and the id stays occupied on that node until they end.
 *   <li><b>Limits.</b> The entry needs a quorum with disk space or a {@link
 *       io.vertxraft.consensus.DiskReserve}. It is refused while a connected member runs no host;
 *       one that is offline may later stop at the entry. An unfinished creation is destroyed
 *       without an entry if no node that answers has started it, and the silent initial members are
 *       fewer than a quorum. A replica whose peers have all lost their tombstones stays, without a
 *       leader. So does one that a forced recovery has left behind, until it is replaced.
 * </ul>
 *
 * <h2>A removed replica deletes itself</h2>
 *
 * <p>A move is one membership change, which any leader continues without the caller. The target's
 * replica is requested after the change lists it, not before: every replica then has an admission,
 * and one rule deletes both the source of a completed move and the target of an aborted one. A
 * replica without a leader asks all hosts about its group, after two election timeouts and then at
 * least every eight, so it needs none of its former peers. An only voter always leads, and asks
 * once after a restart, in case the directory is an older copy.
 *
 * <ul>
 *   <li><b>Invariant.</b> A replica is deleted only on proof of a committed configuration of its
 *       identity that omits its node and is newer than its admission. The proof must also be at
 *       least as new as the configurations in the replica's own log, or come from a leader of a
 *       later term than that log's last. Timers decide only when the replica asks.
 *   <li><b>Limits.</b> If {@code changeMembership} adds a removed node again while its old replica
 *       is being deleted, the group sees a lost disk and refills it. {@code moveReplica} waits for
 *       the deletion first.
 * </ul>
 *
 * <h2>A restored replica has no identity until its first leader</h2>
 *
 * <p>Identity 0 then stands for the restored group of that id, whose replicas are recognized by a
 * charter without an identity.
 *
 * <ul>
 *   <li><b>Invariant.</b> Such a replica is deleted only if a leader of the restored group proves
 *       its removal, a tombstone shows that the restored group was destroyed, or an operator forces
 *       it. A later group with that id proves nothing.
 *   <li><b>Limits.</b> A forced destruction needs an answer from every node that is not
 *       decommissioned, and misses a group that elects its first leader meanwhile. Only the nodes
 *       on which the group was restored mark their tombstones.
 * </ul>
 *
 * <h2>A recovered group replaces only a stopped replica</h2>
 *
 * <p>A replica that a forced recovery has left behind may hold writes that the survivor lacks, and
 * its group may be working after all. No node can know that, so the operator decides, by stopping
 * the replica.
 *
 * <ul>
 *   <li><b>Invariant.</b> No acknowledged write of a live group is lost, and no deleted voter
 *       returns with forgotten votes. The replica is deleted only if {@code stopReplica} has
 *       stopped it, a committed configuration of a group that lists its identity as a former one
 *       includes its node, and no replica of its own group that answers knows a leader. A restart
 *       withdraws the stop. To the former group, the deletion is a lost disk: the tombstone
 *       destroys no other replica, and the node's next replica has a new incarnation.
 * </ul>
 *
 * <h2>Load</h2>
 *
 * <p><b>A host's own work is under congestion control.</b> Thousands of wake-ups at once would
 * delay the pings, the hosts would take each other for dead, and the remaining groups would wake
 * too. A woken group therefore holds a slot until it is quiescent again. The slots for wake-ups,
 * campaigns, audits and transfers halve when a timer or a ping is late, and grow linearly otherwise
 * ({@code Congestion}).
 *
 * <p><b>Creations and replica starts use slow start.</b> They run on the event loop that carries
 * the pings. On a cold JVM a full window would delay those until the peers took the node for dead.
 *
 * <p><b>Memory is granted with headroom.</b> A replica takes the pool's lock only to raise its
 * grant, never per command.
 *
 * <p><b>A host is not ready while most of its running replicas, and at least two, have no
 * leader.</b> A rolling restart then waits for it, but no single group can fail it.
 *
 * <h2>Routing and operations</h2>
 *
 * <p><b>Every host serves every group.</b> A client needs only a leader hint per group and one node
 * list, instead of a member list and version per group. A wrong hint costs one hop.
 *
 * <p><b>Relayed requests run at most once.</b> Sessions alone would prevent a second application,
 * but a rejected duplicate could then report "no effect" for an applied command. A request names
 * the receiver's process epoch, and that process keeps a window of ids per sender. A restart clears
 * the window and invalidates the epoch together.
 *
 * <p><b>A miss is not cached.</b> A stale {@code GROUP_NOT_FOUND} would follow a successful
 * creation. A miss only delays the group's next lookup by one heartbeat interval, and all waiting
 * callers share that lookup. While a node is unreachable, a miss is {@code NOT_LEADER}: an
 * application that creates missing groups must not create a second one.
 *
 * <p><b>Between two hosts, a differing group identity does not mark the peer as foreign.</b> A host
 * that was offline while a group was destroyed and created again would otherwise be disconnected
 * before it could learn of the tombstone. Separate deployments therefore need different {@code
 * clusterId}s or certificate authorities.
 *
 * <p><b>Listings are incremental.</b> Each host numbers the changes of its replicas' rows, and a
 * listing node keeps a copy while it is polled, so an unchanged cluster costs one small request per
 * node.
 *
 * <p><b>The target admits leaderships.</b> Before a batch of transfers it checks its own replicas
 * and takes at most half the difference, counting transfers in flight. Several senders therefore
 * cannot overfill it.
 *
 * <p><b>Operations store no plan.</b> The registry records only that a decommission or rebalance
 * runs. Its leader plans them from the present groups, together with the repairs ({@code
 * Reconciler}). The console's action ends once that is recorded, so {@code raftctl}'s wait survives
 * a restart of the console.
 *
 * <h2>Failover under load</h2>
 *
 * <ul>
 *   <li>A host stops pinging while its storage has stalled or one of its event loops is blocked, so
 *       that other nodes take over its quiescent groups. Stalled storage is tolerated for longer
 *       while most other hosts report slow disks. After a pause of its own, it reads the queued
 *       pings before it declares any peer down.
 *   <li>A host runs at most {@code campaignsMax} elections at a time, first for groups that callers
 *       wait for. When a node fails, it keeps at most that many of the affected groups awake at a
 *       time, so most groups sleep through a brief outage. While its timers or pings are late, it
 *       lowers both limits, down to a sixteenth. A command wakes its group without waiting.
 * </ul>
 */
package io.vertxraft.runtime.host;
