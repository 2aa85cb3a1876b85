/** Protocol traces: the events of a run, written to a file for a checker or drawn as a timeline. */
package io.vertxraft.testkit.impl.trace;
