/**
 * A replicated key-value server: one process per member, HTTP for clients, gRPC between members,
 * LevelDB below. Start it with {@link io.vertxraft.examples.kv.KvMain}, or from code with {@link
 * io.vertxraft.examples.kv.KvServer}.
 *
 * <p><b>The key-value checksum</b> sums one 64-bit hash per entry (CRC32C of key and value, index,
 * term). It is recomputed on load, so old snapshots need no migration. Different releases compare
 * it, so it changes only with an application version.
 *
 * <p><b>The nodes of a sharded key-value server compare their settings</b> through {@code
 * RaftHost.advertise}, since there is no metadata group. The first initial member creates the
 * shards only if all initial members are new and agree, and each node then records in {@code
 * shards.json} that they exist. Group ids contain the shard count, so a caller with another count
 * cannot misplace a key.
 *
 * <p><b>The key-value server stores long values in 16 KiB chunks</b>, which avoids G1's humongous
 * regions. Changing the accounting instead would change the outcome of logged commands.
 */
package io.vertxraft.examples.kv;
