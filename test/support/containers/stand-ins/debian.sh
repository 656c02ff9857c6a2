#!/bin/sh
# Creates the image debian:$1 from the mirror $2, unless it exists.
set -e
if docker image inspect "debian:$1" >/dev/null 2>&1; then exit; fi
# The image's apt must accept the mirror whenever the host's does.
apt-config dump Acquire::Check-Valid-Until >"$1.conf"
mmdebstrap --variant=apt --include=libstdc++6,libatomic1 --aptopt="$1.conf" "$1" "$1.tar" "$2"
docker import "$1.tar" "debian:$1"
rm "$1.tar"
