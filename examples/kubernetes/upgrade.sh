#!/usr/bin/env bash
# Replaces the pods of a StatefulSet that differ from its template, one at a time, and each only once
# "raftctl safe-to-stop" allows it. It may be interrupted and run again. Do not run two at once.
# Only the update strategy OnDelete, which the manifests of earlier releases have, needs it.
set -euo pipefail

statefulset=${STATEFULSET:-kv}
patience=${WAIT_SECONDS:-600}
if (($# < 1)) || [[ ! -f $1 || ! -r $1 || ! $patience =~ ^[1-9][0-9]*$ ]]; then
  echo "usage: [STATEFULSET=kv] [WAIT_SECONDS=600] $0 TOKEN_FILE [KUBECTL_OPTION...]" >&2
  exit 2
fi
token=$1
kubectl=(kubectl "${@:2}")

# Sets "next" to the pod to replace, or "obstacle" to the reason to wait, or neither if the upgrade is complete.
plan() {
  local state generation observed replicas wanted name revision ready deleted count=0 witness='' unready=''
  next='' obstacle=''
  state=$("${kubectl[@]}" get statefulset "$statefulset" \
    -o 'jsonpath={.metadata.generation},{.status.observedGeneration},{.spec.replicas},{.status.updateRevision}')
  IFS=, read -r generation observed replicas wanted <<<"$state"
  state=$("${kubectl[@]}" get pods -l "app=$statefulset" -o 'jsonpath={range .items[*]}{.metadata.name},'\
'{.metadata.labels.controller-revision-hash},{.status.conditions[?(@.type=="Ready")].status},'\
'{.metadata.deletionTimestamp}{"\n"}{end}')
  while IFS=, read -r name revision ready deleted; do
    if [[ -z $name ]]; then continue; fi
    count=$((count + 1))
    if [[ -n $deleted ]]; then
      obstacle="$name is stopping"
    elif [[ $revision == "$wanted" && $ready != True ]]; then
      obstacle="$name is up to date but not ready; see kubectl logs $name"
    elif [[ $ready != True ]]; then
      unready=$name
    elif [[ $revision != "$wanted" ]]; then
      next=$name
    fi
    if [[ $ready == True ]]; then witness=$name; fi
  done <<<"$state"
  # A member that is down comes first, because no other may be safe to stop until it is back.
  next=${unready:-$next}

  if [[ $observed != "$generation" ]]; then
    obstacle='the controller has not seen the change yet'
  elif ((count != replicas)); then
    obstacle="there are $count pods instead of $replicas; see kubectl describe statefulset $statefulset"
  elif [[ -z $obstacle && -n $next ]]; then
    check "$next" "$witness"
  fi
}

# check POD WITNESS: runs raftctl in the second pod, and sets "obstacle" unless the first is safe to stop.
check() {
  local answer
  if [[ -z $2 ]]; then
    obstacle='no pod is ready, so the group has no quorum'
    return
  fi
  # The last line is the verdict, so that a broken connection cannot pass for approval.
  # shellcheck disable=SC2016 # The pod's shell expands the command.
  answer=$("${kubectl[@]}" exec -i "$2" -- sh -c 'RAFTCTL_TOKEN=$(cat) java -Xmx64m -jar /opt/raftctl.jar \
    safe-to-stop "$1" --cacert /secrets/ca.crt 2>&1 && echo approved' raftctl "$1" <"$token" 2>&1) || true
  if [[ $'\n'$answer != *$'\n'approved ]]; then obstacle="raftctl safe-to-stop $1 does not approve: $answer"; fi
}

deadline=$((SECONDS + patience)) reported=''
while true; do
  plan
  if [[ -z $obstacle && -z $next ]]; then
    echo 'All pods are up to date and ready.'
    exit 0
  elif [[ -z $obstacle ]]; then
    echo "Replacing $next, which is safe to stop."
    "${kubectl[@]}" delete pod "$next" --timeout "${patience}s"
    deadline=$((SECONDS + patience))
  elif ((SECONDS >= deadline)); then
    echo "The upgrade is incomplete after waiting $patience s. Correct this and run it again: $obstacle" >&2
    exit 1
  else
    if [[ $obstacle != "$reported" ]]; then echo "Waiting: $obstacle"; fi
    reported=$obstacle
    sleep 2
  fi
done
