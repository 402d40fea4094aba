# Tests a running Website operator: bash drill.sh
# It uses its own Websites, and saves the first failure in the ConfigMap "drill" for the lab.
sites='drill-a drill-b drill-c drill-d'
failure=
# Empty if the operator runs outside the lab, where only you can stop and start it.
operator=$(pgrep -af '^node ' | tail -n 1 | cut -d ' ' -f 2-)

quietly() { "$@" >/dev/null 2>&1; }
field() { kubectl get "$1" -o "jsonpath=$2" 2>/dev/null; }
is() { [ "$(field "$1" "$2")" = "$3" ]; }
exists() { quietly kubectl get "$@"; }
gone() { ! exists "$1"; }
clean_up() { quietly kubectl delete website,deployment $sites --ignore-not-found; }
versions() { kubectl get website,deployment -o 'jsonpath={.items[*].metadata.resourceVersion}'; }
is_idle() { before=$(versions); sleep 3; [ "$(versions)" = "$before" ]; }

# The operator gets 15 seconds for all the checks of a phase.
phase() { echo "$1"; deadline=$(($(date +%s) + 15)); }

# check WHAT ADVICE COMMAND...
check() {
  local what=$1 advice=$2
  shift 2
  until "$@"; do
    if [ "$(date +%s)" -ge "$deadline" ]; then
      printf '  FAIL  %s\n        %s\n' "$what" "$advice"
      failure=${failure:-$advice}
      return 1
    fi
    sleep 1
  done
  echo "  ok    $what"
}

finish() {
  quietly kubectl create configmap drill --from-literal="failure=$failure"
  clean_up
  if [ -n "$failure" ]; then echo 'The drill failed.'; exit 1; fi
  echo 'The drill passed.'
}

exists websites || { echo 'Websites are not available. Apply website-crd.yaml first.'; exit 1; }
quietly kubectl delete configmap drill
clean_up

phase 'Creating four Websites'
for site in $sites; do
  quietly kubectl create -f - <<EOF
apiVersion: example.com/v1
kind: Website
metadata: { name: $site }
spec: { message: drill, replicas: 1 }
EOF
done
check 'each gets a Deployment' 'New Websites got no Deployment. Is the operator running?' \
  exists deployment $sites || finish
sleep 5

phase 'Deleting one Deployment and scaling another by hand'
quietly kubectl delete deployment drill-a
quietly kubectl scale deployment drill-b --replicas=3
check 'the deleted Deployment comes back' \
  'A deleted Deployment stayed deleted. Its Website did not change, so watch Deployments too.' \
  exists deployment/drill-a
check 'the scaled Deployment is reset' \
  'A manual change was not undone. Patch the Deployment whenever it or its Website changes.' \
  is deployment/drill-b '{.spec.replicas}' 1

echo 'Killing the operator, then editing one Website and deleting another'
if [ -n "$operator" ]; then pkill -9 -f '^node '; else read -rp 'Stop it, then press Enter: '; fi
quietly kubectl patch website drill-c --type=merge -p '{"spec":{"message":"edited","replicas":2}}'
quietly kubectl delete website drill-d
sleep 3
if is deployment/drill-c '{.spec.replicas}' 2; then
  failure='An operator was still running. Stop every copy when the drill asks.'
  echo "$failure"
  finish
fi
if [ -n "$operator" ]; then $operator & else read -rp 'Start it again, then press Enter: '; fi

phase 'The operator is back'
check 'the edit is applied' \
  'An edit made during the outage was lost. After a restart, it arrives as ADDED, not MODIFIED.' \
  is deployment/drill-c '{.spec.replicas} {..args[0]}' '2 -text=edited'
check "the deleted Website's Deployment is gone" \
  'A Deployment outlived its Website. No DELETED event is replayed, so set an owner reference.' \
  gone deployment/drill-d
check 'the status is up to date' \
  'The status is missing or stale. Write readyReplicas and observedGeneration in every reconcile.' \
  is website/drill-c '{.status.readyReplicas} {.status.observedGeneration}' '2 2'

phase 'Changing nothing'
check 'the operator stops writing' \
  'The operator never settles. Each write triggers a reconcile, so write only what has changed.' \
  is_idle
finish
