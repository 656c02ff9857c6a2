#!/bin/bash
# The first process in new mount, network and PID namespaces. It makes them look like a fresh server whose changes to
# system directories are discarded, and runs until its standard input is closed. $1 is the Node.js executable.
set -euo pipefail

mount -t tmpfs -o mode=755 none /run
for directory in /etc /var/lib /var/log /usr/local; do
  mkdir -p "/run/upper$directory" "/run/work$directory"
  mount -t overlay none -o "lowerdir=$directory,upperdir=/run/upper$directory,workdir=/run/work$directory" "$directory"
done
install -d -o caddy -g caddy /var/lib/caddy
# Like the tutorial's reader, use the PostgreSQL that npm installs.
if [ -d /usr/lib/postgresql ]; then mount -t tmpfs none /usr/lib/postgresql; fi

install -D "$(dirname "$0")/systemctl.sh" /run/bin/systemctl
ln -s "$1" /run/bin/node
ln -s "$(command -v npm)" /run/bin/npm
ip link set lo up
# Under systemd, Caddy gets a capability for ports 80 and 443 instead.
echo 0 >/proc/sys/net/ipv4/ip_unprivileged_port_start

echo ready
read -r || true
