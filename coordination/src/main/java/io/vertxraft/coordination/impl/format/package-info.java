/** What each format version of a coordination group has added. */
package io.vertxraft.coordination.impl.format;
