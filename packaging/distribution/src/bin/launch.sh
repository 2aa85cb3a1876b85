#!/bin/sh
# Runs lib/NAME.jar, where NAME is the name of this script. JAVA_HOME selects the JDK; JAVA_OPTS adds JVM options.
# shellcheck disable=SC3067 # dash, bash, ksh and BusyBox all have test -O.
set -eu
unset CDPATH

# Follow symbolic links, so that a link on the PATH finds the installation.
script=$0
while [ -h "$script" ]; do
  target=$(readlink "$script")
  case $target in
    /*) script=$target ;;
    *) script=$(dirname "$script")/$target ;;
  esac
done
name=$(basename "$script")
jar=$(cd -P "$(dirname "$script")/.." && pwd)/lib/$name.jar

fail() {
  printf '%s: %s\n' "$name" "$1" >&2
  exit 1
}

[ -f "$jar" ] || fail "$jar does not exist; link to this script instead of copying or renaming it"
if [ -n "${JAVA_HOME:-}" ]; then
  java=$JAVA_HOME/bin/java
  [ -x "$java" ] || fail "JAVA_HOME is '$JAVA_HOME', which has no bin/java; set it to a JDK 17 or newer, or unset it"
else
  java=$(command -v java) || fail "java is not on the PATH; install a JDK 17 or newer, or set JAVA_HOME"
fi

# JAVA_OPTS is split at white space, but not expanded: -Xlog:gc* stays as it is. With exec, signals reach the JVM.
set -f
all_options="${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${JAVA_OPTS:-} ${_JAVA_OPTIONS:-}"

# A class-data archive saves most of the class loading. It fits one JVM and one jar, and is recorded in the background.
cache=${VERTX_RAFT_CACHE-${XDG_CACHE_HOME:-${HOME:-/nonexistent}/.cache}/vertx-raft}

# Sets the path of the archive for this JVM, this jar and the given options.
name_archive() {
  # shellcheck disable=SC2012
  key=$({ LC_ALL=C ls -niL "$java" "$jar" && echo "$*"; } | cksum)
  archive=$cache/$name-${key%% *}.jsa
}

has_archive() {
  [ -f "$archive" ] && [ -O "$archive" ]
}

# Takes the right to record the archive, and removes unused ones. The directory is a lock; one that remains after a
# failure prevents further attempts for a day.
lock_archive() (
  umask 077
  mkdir -p "$cache" && [ -O "$cache" ] || return
  find "$cache" -maxdepth 1 -name "$name-*" \( -type d -mtime +0 -o -atime +30 \) -exec rm -rf {} +
  mkdir "$archive.new"
)

# A container's cache is usually gone at the next start, and a second JVM could exceed a memory limit.
is_confined() {
  [ $$ -ne 1 ] || return 0
  group=$(sed -n 's/^0:://p' /proc/self/cgroup)
  cat "/sys/fs/cgroup$group/memory.max" /sys/fs/cgroup/memory/memory.limit_in_bytes | grep -Eq '^[0-9]{1,15}$'
}

# Waits until the server has listed no further class for 15 s, or for five minutes at most. Fails if it ends first.
await_classes() {
  seconds=0 quiet=0 size=
  while [ $quiet -lt 15 ] && [ $seconds -lt 300 ]; do
    sleep 1 && kill -0 $$ || return
    before=$size
    size=$(wc -c <"$archive.new/classes") || size=
    if [ "$size" = "$before" ]; then quiet=$((quiet + 1)); else quiet=0; fi
    seconds=$((seconds + 1))
  done
}

# Archives the classes that the server has loaded, by a JVM that runs no application code. A process that ends early, as
# after --help, leaves the recording to the next start.
record_server() {
  umask 077
  trap 'rm -rf "$archive.new"; exit' HUP INT TERM
  if await_classes; then
    sed '$d' "$archive.new/classes" >"$archive.new/list" # The last line may be incomplete.
    unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
    # shellcheck disable=SC2086
    nice "$java" $layout -Xshare:dump -XX:SharedClassListFile="$archive.new/list" \
      -XX:SharedArchiveFile="$archive.new/archive" -XX:ErrorFile="$archive.new/error" -cp "$jar" &&
      mv "$archive.new/archive" "$archive" || return
  fi
  rm -rf "$archive.new"
}

if [ "$name" != raftctl ]; then
  # An archive also fits only one object layout. Options that control or prevent sharing, or may hide such, turn it off.
  layout=
  for option in $all_options; do
    case $option in
      -Xshare* | -XX:*Shared* | -XX:*Archive* | -XX:*AOT* | -XX:DumpLoaded* | -XX:Flags=* | -XX:VMOptionsFile=* | @* | \
        -javaagent* | -agent* | -Xbootclasspath* | --*-module* | -Djava.system.class.loader=*) cache= ;;
      -Xmx* | -XX:Max*RAM* | -XX:MaxHeapSize=* | -XX:?Use*GC | -XX:?UseComp* | -XX:?CompactStrings | \
        -XX:ObjectAlignment* | -XX:+Unlock*) layout="$layout $option" ;;
    esac
  done
  if [ -n "$cache" ]; then
    name_archive "$layout"
    if has_archive; then
      # The JVM checks the archive, and starts without one that is corrupt or does not fit.
      # shellcheck disable=SC2086
      exec "$java" -XX:SharedArchiveFile="$archive" -XX:+VerifySharedSpaces '-Xlog:cds*=off' ${JAVA_OPTS:-} \
        -jar "$jar" "$@"
    elif { { [ -n "${VERTX_RAFT_CACHE:-}" ] || ! is_confined; } && lock_archive; } 2>/dev/null; then
      (record_server &) </dev/null >/dev/null 2>&1
      # shellcheck disable=SC2086
      exec "$java" -XX:DumpLoadedClassList="$archive.new/classes" ${JAVA_OPTS:-} -jar "$jar" "$@"
    fi
  fi
  # shellcheck disable=SC2086
  exec "$java" ${JAVA_OPTS:-} -jar "$jar" "$@"
fi

# raftctl is short-lived, so its JVM is tuned to start quickly. JVM logging would corrupt its standard output.
tuning='-XX:+IgnoreUnrecognizedVMOptions -XX:-UsePerfData -Xlog:disable -Xshare:auto'
case $all_options in
  *-XX:+Use*GC*) ;;
  *) tuning="$tuning -XX:+UseSerialGC" ;;
esac
case ${1:-} in
  backup | restore | snapshot | storage) ;; # Checksums and TLS need the optimizing compiler.
  *) tuning="$tuning -XX:TieredStopAtLevel=1" ;;
esac

# Records the classes that common commands load.
record_raftctl() {
  umask 077
  lock_archive || return
  # shellcheck disable=SC2086
  nice "$java" $tuning ${JAVA_OPTS:-} -XX:ArchiveClassesAtExit="$archive.new/archive" -cp "$jar" \
    io.vertxraft.cli.ClassDataTraining "$archive.new" &&
    mv "$archive.new/archive" "$archive" && rm -rf "$archive.new"
}

if [ -n "$cache" ]; then
  name_archive
  if has_archive; then
    # shellcheck disable=SC2086
    exec "$java" $tuning -XX:SharedArchiveFile="$archive" ${JAVA_OPTS:-} -jar "$jar" "$@"
  fi
  (record_raftctl &) </dev/null >/dev/null 2>&1
fi
# shellcheck disable=SC2086
exec "$java" $tuning ${JAVA_OPTS:-} -jar "$jar" "$@"
