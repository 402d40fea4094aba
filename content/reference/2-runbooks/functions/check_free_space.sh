# There's room for the restored data and its WAL, which etcd allocates in files of 64 MB.
# If DATA is a disk of its own, the swap also copies the current data off it, and the new data onto it.
check_free_space() (
  : "${DATA:?}"
  parent=${DATA%/*}/
  snapshot=$(size_of /root/snapshot.db) || exit
  new=$((snapshot + 128 * 1024)) old=0
  if [ -d "$DATA" ]; then
    outer=$(df --output=target "$parent") && inner=$(df --output=target "$DATA/") || exit
    if [ "$inner" != "$outer" ]; then
      if [ -e "$DATA/member" ]; then old=$(size_of "$DATA/member") || exit; fi
      check_room "$DATA/" $((new - old)) || exit
    fi
  fi
  check_room "$parent" $((new + old))
)
