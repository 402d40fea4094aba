# Copies a file to /root/snapshot.db on every member. A copy that's cut short doesn't get that name,
# and a file that already has it is kept.
copy_snapshot() (
  hosts=$(echo "${PEERS:-}" | tr , '\n' | cut -d = -f 1 | grep .) || refuse "PEERS is empty"
  earlier=/root/snapshot-replaced-$(date +%Y%m%d-%H%M%S).db
  for host in $hosts; do
    scp "$1" "$host:/root/snapshot.db.new" || exit
    # shellcheck disable=SC2029 # The name is meant to be filled in here.
    ssh "$host" "[ ! -e /root/snapshot.db ] || mv /root/snapshot.db $earlier" || exit
    ssh "$host" mv /root/snapshot.db.new /root/snapshot.db || exit
  done
)
