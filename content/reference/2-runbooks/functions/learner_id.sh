# Prints the learner's ID.
learner_id() (
  : "${ETCDCTL_ENDPOINTS:?}"
  members=$(etcdctl member list) || exit
  echo "$members" | awk -F ', ' '$6 == "true" { print $1 }' | grep . || refuse "There is no learner"
)
