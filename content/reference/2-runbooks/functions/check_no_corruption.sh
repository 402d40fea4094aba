# After a CORRUPT alarm, the members' data differs, and it isn't known yet which copy is good.
check_no_corruption() (
  alarms=$(etcdctl alarm list) || exit
  case $alarms in *CORRUPT*) refuse "There is a CORRUPT alarm" ;; esac
)
