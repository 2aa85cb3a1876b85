/** A group of real members: processes, disks and recovery deadlines. */
package io.vertxraft.tools.endurance.group;
