# Members that lost their data can form an empty cluster, which reports that it's healthy.
check_not_empty() (
  keys=$(etcdctl get /registry/deployments/ --prefix --keys-only) || exit
  [ -n "$keys" ] || refuse "This cluster has no Deployments, so it may have lost its data"
)
