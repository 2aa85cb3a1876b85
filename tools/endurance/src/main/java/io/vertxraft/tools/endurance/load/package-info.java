/** The steady load, the record of acknowledged writes, and their verification. */
package io.vertxraft.tools.endurance.load;
