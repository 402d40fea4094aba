set -a
. /etc/environment
set +a
export PAGER=cat SYSTEMD_PAGER=cat
# Reports each command's exit status as terminals' shell integration does. See terminal.ts.
PROMPT_COMMAND='printf "\033]133;D;%s\007" $?'
