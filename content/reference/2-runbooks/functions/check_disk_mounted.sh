# Every filesystem that /etc/fstab puts at or above etcd's data is mounted.
check_disk_mounted() (
  : "${DATA:?}"
  [ -e /etc/fstab ] || exit 0
  real=$(readlink -f "$DATA" || readlink "$DATA") || refuse "Can't find $DATA. Is its disk mounted?"
  targets=$(awk '$1 !~ /^#/ { print $2 }' /etc/fstab) || exit
  for target in $targets; do
    for path in "$DATA/member/" "$real/member/"; do
      if [ "${path#"${target%/}"/}" != "$path" ] && [ "$target" != / ]; then
        findmnt -M "$target" > /dev/null || refuse "$target is in /etc/fstab, but isn't mounted"
      fi
    done
  done
)
