# Keeps whatever an earlier attempt left, and frees the name DATA-restored.
prepare_restore() (
  : "${DATA:?}"
  [ ! -e "$DATA-old/member" ] || refuse "$DATA-old is from an earlier restore"
  if [ -e "$DATA-restored" ]; then mv "$DATA-restored" "$DATA-restored-$(date +%Y%m%d-%H%M%S)"; fi
)
