# Copies this member's files into a directory, but only once, because apply_wal changes the originals.
copy_member() (
  : "${DATA:?}"
  [ -d "$1" ] || refuse "SAVED isn't a directory"
  if [ -e "$1/member" ]; then echo "Keeping the first copy in $1/member"; exit 0; fi
  rm -rf "$1/partial" && cp -a "$DATA/member" "$1/partial" && mv "$1/partial" "$1/member"
)
