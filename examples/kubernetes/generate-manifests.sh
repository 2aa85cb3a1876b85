#!/usr/bin/env bash
# Generates the plain manifests from the chart and the files in values. Needs Helm 3 or 4.
# With --check, it changes nothing, and exits with 1 if a manifest is outdated.
set -euo pipefail
cd "$(dirname "$0")"

if (($# > 1)) || [[ ${1---check} != --check ]]; then
  echo "usage: $0 [--check]" >&2
  exit 2
fi

# render RELEASE FILE
render() {
  echo "# Generated from chart and values/$2 by generate-manifests.sh."
  echo "# README.md shows how to create the Secret \"$1\", and the group with \"raftctl bootstrap\"."
  helm template "$1" chart --values "values/$2" --kube-version 1.34.0 --no-hooks | sed '1d; /^# Source: /d; /^$/d'
}

code=0
for each in kv:raft-kv.yaml kv:raft-kv-sharded.yaml seats:seats.yaml shop:shop.yaml; do
  file=${each#*:}
  manifest=$(render "${each%:*}" "$file")
  if (($# == 0)); then
    echo "$manifest" >"$file"
  elif ! diff -u "$file" - <<<"$manifest"; then
    echo "$file differs from the chart; run $0" >&2
    code=1
  fi
done
exit $code
