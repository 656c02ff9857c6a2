#!/bin/sh
# Signs up (or in), writes a line, follows somebody, and prints the feed.
# Usage: sh client.sh NAME PASSWORD "TEXT" [WHOM]
set -eu
url=${STARLING_URL:-http://localhost:8080}/rest
name=$1 password=$2 text=$3 whom=${4:-}

ask() { # METHOD PATH [FIELD=VALUE…]
  method=$1 path=$2
  shift 2
  for field; do
    set -- "$@" --data-urlencode "$field"
    shift
  done
  curl --silent --show-error --fail-with-body -X "$method" -H "Authorization: Bearer ${token:-}" "$url$path" "$@"
}

ask POST /user "name=$name" "password=$password" > /dev/null || true # it may be there already
token=$(ask POST /session "name=$name" "password=$password" | sed 's/.*"token":"\([^"]*\)".*/\1/')

ask POST "/tweet/$name" "tweet=$text"
echo
if [ -n "$whom" ]; then ask POST "/follow/$name" "followee_id=$whom" && echo; fi
ask GET "/feed/$name?limit=5"
echo
