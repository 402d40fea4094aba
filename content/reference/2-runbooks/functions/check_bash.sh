# Other shells split words differently. In zsh, a loop over the members would see them as one.
check_bash() (
  [ -n "${BASH_VERSION:-}" ] || refuse "This shell isn't Bash. Start Bash, and paste the set-up again"
)
