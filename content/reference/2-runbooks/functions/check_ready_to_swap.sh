# The snapshot has been restored on this host, and is waiting to be swapped in.
check_ready_to_swap() (
  : "${DATA:?}"
  ls -d "$DATA-restored" "$DATA-old" > /dev/null || refuse "Restore the snapshot on this host first"
  [ -d "$DATA-restored/member/wal" ] || refuse "There is no restored data to swap in"
)
