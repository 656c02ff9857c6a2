#!/bin/bash
# A substitute for systemctl in tutorial.test.ts. It runs a unit's commands with the unit's user, environment and state
# directories, and ignores all other directives.
set -euo pipefail

name=${!#}
[[ $name == *.* ]] || name=$name.service
unit=/etc/systemd/system/$name
[ -f "$unit" ] || unit=/lib/systemd/system/$name
[ -f "$unit" ] || { echo "Unit $name not found." >&2; exit 5; }
[[ $name == *.service ]] || exit 0
pid_file=/run/$name.pid

directive() { sed -n "s/^$1=//p" "$unit" | sed 's/%%/%/g; s/\$\$/$/g'; }

run_directive() {
  exec env -i PATH="$PATH" HOME="$(getent passwd "$user" | cut -d: -f6)" sh -aec "
    $(directive Environment | sed 's/^/export /')
    $(directive EnvironmentFile | sed 's/^-/. /')
    cd /
    exec setpriv --reuid $user --regid $user --init-groups $(directive "$1")"
}

start() {
  user=$(directive User)
  for directory in $(directive StateDirectory); do
    install -d -m "$(directive StateDirectoryMode)" -o "$user" -g "$user" "/var/lib/$directory"
  done
  if [ "$(directive Type)" = oneshot ]; then
    (run_directive ExecStart)
    (run_directive ExecStartPost)
  else
    run_directive ExecStart >>"$JOURNAL" 2>&1 &
    echo $! >"$pid_file"
  fi
}

stop() {
  [ -f "$pid_file" ] || return 0
  kill "$(<"$pid_file")"
  tail --pid "$(<"$pid_file")" --follow /dev/null
  rm "$pid_file"
}

case "${*:1:$#-1}" in
  start | 'enable --now') start ;;
  stop) stop ;;
  restart) stop; start ;;
  *) echo "Unsupported: systemctl $*" >&2; exit 1 ;;
esac
