/**
 * What a member does for the data and the groups of earlier releases.
 *
 * <p>May call no other package of the runtime.
 */
package io.vertxraft.runtime.format;
