#!/bin/sh
# Becomes healthy only if it can write to everything in its two folders.
set -e
unwritable=$(find /var/lib/kurrentdb /var/log/kurrentdb ! -writable)
[ -z "$unwritable" ] || { echo "Cannot write to $unwritable" >&2; exit 1; }
mkdir -p /tmp/www/health && touch /tmp/www/health/live
trap exit TERM
busybox httpd -f -p 2113 -h /tmp/www &
wait
