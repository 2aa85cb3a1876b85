# shellcheck shell=bash
# Functions that the scripts in this directory share.

# shellcheck disable=SC2034 # The scripts that source this file use the variables.
{
  # Verifying classes takes a quarter of the CPU time in which a server starts. The stages demo, fuzz, java-engine,
  # oldest-vertx and release still verify what they run.
  unverified='-XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote'
  huge_pages=
  if grep -qsF '[madvise]' /sys/kernel/mm/transparent_hugepage/enabled; then huge_pages=-XX:+UseTransparentHugePages; fi
  # Not in .mvn/jvm.config, where a collector would conflict with one in the user's MAVEN_OPTS.
  maven_jvm="-XX:+UseParallelGC $huge_pages"
  # The exit code of a stage that cannot run here.
  skip_code=77
}

extended() { [[ ${CI_EXTENDED:-} == true ]]; }

# Returns whether .ci/run runs any of the stages.
selected() {
  local name
  for name in "$@"; do
    if [[ "$CI_STAGES " == *" $name "* ]]; then return; fi
  done
  return 1
}

fail() {
  echo "$*" >&2
  exit 1
}

# await SECONDS COMMAND...: repeats the command until it succeeds or the time, times CI_TIME_FACTOR, is over.
await() {
  local deadline=$((SECONDS + $1 * ${CI_TIME_FACTOR:-1}))
  shift
  until "$@"; do
    if ((SECONDS >= deadline)); then return 1; fi
    sleep 0.5
  done
}

has() { command -v "$1" >/dev/null; }

quietly() { "$@" >/dev/null 2>&1; }

# need COMMAND PACKAGE...: installs Debian packages for a missing command, or fails with their names.
need() {
  local command=$1
  shift
  if has "$command"; then return; fi
  if [[ $(id -u) != 0 ]] || ! has apt-get; then fail "$command is missing; install the packages: $*"; fi
  apt-get -qq update
  DEBIAN_FRONTEND=noninteractive apt-get -qq install -y --no-install-recommends "$@" >/dev/null
}

# Sets peer_port and http_port to loopback ports on which nothing listens.
choose_ports() {
  while true; do
    peer_port=$((10000 + RANDOM % 4000))
    http_port=$((peer_port + 1))
    if ! { (: <"/dev/tcp/127.0.0.1/$peer_port") || (: <"/dev/tcp/127.0.0.1/$http_port"); } 2>/dev/null; then return; fi
  done
}

request() { curl -fs --max-time 10 "$@"; }

# Prints the home of a JDK 25, or nothing. JDK25_HOME overrides the search.
jdk_25_home() {
  local home
  for home in "${JDK25_HOME:-}" /usr/lib/jvm/*25*; do
    if [[ -n $home && -x $home/bin/javac ]]; then
      echo "$home"
      return
    fi
  done
}
