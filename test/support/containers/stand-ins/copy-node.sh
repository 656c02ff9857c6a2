#!/bin/sh
# Copies the Node.js on PATH into the folder $1, at the paths of the official image.
set -e
node=$(readlink -f "$(command -v node)")
mkdir -p "$1/usr/local/bin" "$1/usr/local/lib/node_modules" "$1/etc/ssl/certs"
cp "$node" "$1/usr/local/bin/node"
# Some builds of Node.js ship their own shared libraries.
ldd "$node" | awk -v beside="${node%/bin/node}/" 'index($3, beside) == 1 { print $3 }' | xargs -r cp -L -t "$1/usr/local/lib"
npm=$(readlink -f "$(command -v npm)")
cp -r "${npm%/bin/npm-cli.js}" "$1/usr/local/lib/node_modules/npm"
ln -s ../lib/node_modules/npm/bin/npm-cli.js "$1/usr/local/bin/npm"
# The npm registry may be behind a proxy with its own certificate authority.
cp /etc/ssl/certs/ca-certificates.crt "$1/etc/ssl/certs/host.crt"
