# This member has nothing that the snapshot lacks. An empty cluster can have the higher revision,
# so data counts only if it has at least half as many keys as the snapshot. Members in $1 pass anyway.
# Before 3.6, etcdutl counts old revisions as keys, so a compacted member would look empty.
check_no_newer_data() (
  db=${DATA:?}/member/snap/db
  backup=$(etcdutl snapshot status /root/snapshot.db -w json) && tool=$(etcdutl version) || exit
  revision=$(echo "$backup" | jq -e .revision) && keys=$(echo "$backup" | jq -e .totalKey) || exit
  unit=keys
  [[ $tool != *"version: 3."[0-5].* ]] || unit="entries, including old revisions"
  echo "The snapshot has revision $revision, and $keys $unit"
  if [ ! -e "$db" ]; then echo "No data in $DATA"; exit 0; fi
  if found=$(etcdutl snapshot status "$db" -w json); then
    own_revision=$(echo "$found" | jq -e .revision) && own_keys=$(echo "$found" | jq -e .totalKey) || exit
    echo "This member has revision $own_revision, and $own_keys $unit"
    if [ "$own_revision" -le "$revision" ] || [[ ,$1, == *",${NAME:?},"* ]]; then exit 0; fi
    [ "$unit" = keys ] || refuse "This member has newer data than the snapshot, or is an empty cluster"
    [ $((own_keys * 2)) -lt "$keys" ] || refuse "This member has newer data than the snapshot"
  else
    echo "This member's database can't be read"
  fi
)
