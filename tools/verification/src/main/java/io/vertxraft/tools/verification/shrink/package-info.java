/** Minimizes the plans of both simulators. */
package io.vertxraft.tools.verification.shrink;
