#!/bin/sh
# Signs up, logs in, posts, optionally follows a user, and prints the home timeline.
# Usage: sh client.sh NAME PASSWORD "TEXT" [USER_TO_FOLLOW]
set -eu
url=${STARLING_URL:-http://localhost:8080}/rest
name=$1 password=$2 text=$3 followee=${4:-}

request() { # METHOD PATH [FIELD=VALUE…]
  method=$1 path=$2
  shift 2
  for field; do
    set -- "$@" --data-urlencode "$field"
    shift
  done
  curl --silent --show-error --fail-with-body -X "$method" -H "Authorization: Bearer ${token:-}" "$url$path" "$@"
}

request POST /user "name=$name" "password=$password" > /dev/null || true # The account may already exist.
token=$(request POST /session "name=$name" "password=$password" | sed 's/.*"token":"\([^"]*\)".*/\1/')

request POST "/tweet/$name" "tweet=$text"
echo
if [ -n "$followee" ]; then request POST "/follow/$name" "followee_id=$followee" && echo; fi
request GET "/feed/$name?limit=5"
echo
