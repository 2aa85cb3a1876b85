/** Creates and destroys groups, and moves their replicas. */
package io.vertxraft.runtime.host.lifecycle;
