# The block was pasted on the host that it's meant for.
check_this_host() (
  : "${NAME:?}"
  [ "$NAME" = "$1" ] || refuse "This host is $NAME, not $1"
)
