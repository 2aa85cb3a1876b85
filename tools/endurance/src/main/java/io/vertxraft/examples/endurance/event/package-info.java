/** The faults and maintenance operations, one class per kind. */
package io.vertxraft.examples.endurance.event;
