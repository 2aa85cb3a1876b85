/** Minimizes the plans of both simulators. */
package io.vertxraft.testkit.impl.shrink;
