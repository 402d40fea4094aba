# This restore's data is in place. The restore leaves its snapshot's checksum in restored-from, and
# starting etcd removes that file, so data from an earlier restore doesn't pass.
check_swapped() (
  : "${DATA:?}"
  [ -d "$DATA-old" ] || refuse "Restore the snapshot on this host first"
  [ ! -e "$DATA-restored/member" ] || refuse "Swap in the restored data first"
  sum=$(sha256sum /root/snapshot.db) || exit
  [ "$(cat "$DATA/member/restored-from")" = "$sum" ] ||
    refuse "$DATA isn't newly restored from /root/snapshot.db"
)
