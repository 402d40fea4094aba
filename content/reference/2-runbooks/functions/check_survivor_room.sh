# There's room for every copy that the recovery makes on a survivor, counted by filesystem.
# The restored data gets a new WAL. If DATA is a disk of its own, the current data moves off it too.
check_survivor_room() (
  files=$(size_of "${DATA:?}/member") && db=$(size_of "$DATA/member/snap/db") || exit
  backups=/var/backups/ parent=${DATA%/*}/
  [ -d "$backups" ] || backups=/var/
  saved_on=$(df --output=target "$backups") && copied_on=$(df --output=target /root/) || exit
  restored_on=$(df --output=target "$parent") && data_on=$(df --output=target "$DATA/") || exit
  restored=$((db + 128 * 1024))
  [ "$data_on" = "$restored_on" ] || restored=$((restored + files))
  for directory in "$backups" /root/ "$parent"; do
    disk=$(df --output=target "$directory") || exit
    needed=0
    [ "$disk" != "$saved_on" ] || needed=$((needed + db + files))
    [ "$disk" != "$copied_on" ] || needed=$((needed + db))
    [ "$disk" != "$restored_on" ] || needed=$((needed + restored))
    check_room "$directory" "$needed" || exit
  done
)
