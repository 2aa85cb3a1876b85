# shellcheck shell=bash
# Extracts the lines of the summary from the log of a stage.

# Prints the modules of a Maven log that took at least ten seconds.
module_times() {
  sed -n 's/^\[INFO\] \(vertx-raft.*[^ .]\) \.* *\(SUCCESS\|FAILURE\) \[ *\(.*\)\]$/\1|\3/p' "$1" | awk -F '|' '{
    seconds = $2 ~ /min/ ? 60 * $2 + substr($2, index($2, ":") + 1) : $2 + 0
    if (seconds >= 10) printf "           %-32s %4d s\n", $1, seconds }'
}

# Prints the ten slowest test classes of a Maven log.
slowest_classes() {
  sed -nE 's/.*Time elapsed: ([0-9.]+) s.* -- in io\.vertxraft\.([^$]+)$/\1 s \2/p' "$1" | LC_ALL=C sort -rn | sed -n 1,10p
}

# cause_of_failure STAGE LOG: prints the first failed tests and Maven errors, or else the end of the log.
cause_of_failure() {
  local lines
  lines=$(LC_ALL=C sed -nE -e '/^\[ERROR\] (Failures|Errors):/,/^\[INFO\]/p' \
    -e '/^\[ERROR\] Failed to execute goal/,/^\[ERROR\] *$/p' "$2")
  printf '\nThe stage %s failed:\n' "$1"
  awk 'NF && !/^\[INFO\] *$/ && shown++ < 10 { print "  " substr($0, 1, 300) }' <<<"${lines:-$(tail -n 10 "$2")}"
}
