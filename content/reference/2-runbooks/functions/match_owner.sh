# Gives the restored data the owner of the data directory, which it creates if it's gone.
match_owner() (
  : "${DATA:?}"
  [ -d "$DATA" ] || install -d -m 700 "$DATA" || exit
  owner=$(stat -c %u:%g "$DATA/.") && chown -R "$owner" "$DATA-restored"
)
