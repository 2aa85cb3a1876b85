/**
 * Mutation testing of the simulator: known bugs of consensus systems are injected one at a time to
 * prove that it detects them. The product has no switches for this. Its source text is edited,
 * compiled in memory and loaded in place of the original.
 */
package io.vertxraft.tools.verification.bugs;
