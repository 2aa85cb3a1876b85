/**
 * The service provider interfaces for durable storage, message transport and time. Custom
 * implementations and the simulator plug in here.
 *
 * <h2>Optional parts of a storage</h2>
 *
 * <ul>
 *   <li>Without {@code snapshots()} (return {@code SnapshotStorage.none()}): The log is never
 *       compacted.
 *   <li>Without {@code incarnation()}, {@code groupIdentity()}, {@code rememberGroup()}, {@code
 *       RecoveredLog.configurations()}: Emptied and swapped disks go undetected, and membership
 *       changes are unavailable.
 *   <li>Without {@code purge()} and {@code scrub()}: A purge reports the member as unfinished.
 *   <li>Without {@code metadata()}, {@code putMetadata()}: A restart forgets the protection against
 *       a second bootstrap, the length of the last lease promise, and that the directory may be a
 *       copy.
 *   <li>Without {@code commitMark()}, {@code markCommitted()}: A restart forgets which entries
 *       after the last snapshot are committed, so members that were rolled back can replace them.
 *   <li>Without {@code Room.budget()}: The log can fill the disk before a snapshot is due.
 *   <li>Without {@code events()}: Outage reports lose the member's history at a restart.
 *   <li>Without {@code RaftStorage.catalog()}: The storage serves plain nodes, but no {@code
 *       RaftHost}.
 * </ul>
 *
 * <p>A {@code GroupCatalog} lists the replicas and tombstones of a storage. Give every created
 * replica a new random incarnation, make a tombstone durable before you delete anything, and never
 * open a buried replica again. A {@code RaftStorage} that wraps another must forward {@code
 * catalog()}.
 *
 * <h2>Optional parts of a transport</h2>
 *
 * <ul>
 *   <li>Without {@code Endpoint.announce}, and {@code Receiver.receive} with an {@code Origin}:
 *       Emptied and swapped disks go undetected.
 *   <li>Without {@code Endpoint.members}: The membership cannot change.
 *   <li>Without {@code join} with a {@code PeerResolver}: {@code addressPattern} and {@code
 *       peerResolver} fail the start.
 *   <li>Without calling {@code Receiver.gone}: Failover after a crash takes an election timeout.
 *   <li>Without {@code Endpoint.foundAt} and {@code candidateAt}: The log does not record the new
 *       address that the options or the resolver give for a member.
 *   <li>Without {@code Endpoint.advertisedAt}: A member stops using a peer's public name once the
 *       log has replaced it by the peer's own address.
 *   <li>Without obeying {@code Receiver.mayDial}: A copy of a member can dial a member of the
 *       original that its options do not list.
 *   <li>Without {@code Endpoint.entryLimit}: Commands that are too large for the transport enter
 *       the log.
 *   <li>Without {@code Endpoint.trouble}: Alarms cannot say why a peer is unreachable.
 * </ul>
 *
 * <p>To support a host, also implement {@code joinHost}. The transport then listens without groups,
 * carries the opaque messages of {@code HostEndpoint.send} with the priority of heartbeats, and
 * gives {@code HostReceiver} the messages and client requests for groups that have not joined. It
 * must be able to answer a connected node that the host does not list. To keep copies and other
 * clusters apart, it obeys {@code HostReceiver.mayDial} and compares {@code clusterIdentity}.
 */
package io.vertxraft.spi;
