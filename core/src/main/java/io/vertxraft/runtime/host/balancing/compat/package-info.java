/** The operations of a cluster whose registry does not record them yet. */
package io.vertxraft.runtime.host.balancing.compat;
