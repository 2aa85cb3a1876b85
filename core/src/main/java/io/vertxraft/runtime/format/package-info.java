/** What a member does for the data and the groups of earlier releases. */
package io.vertxraft.runtime.format;
