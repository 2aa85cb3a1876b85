/** The replicas and tombstones on one host, and what it reports about them. */
package io.vertxraft.runtime.host.replica;
