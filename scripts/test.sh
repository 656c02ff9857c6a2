#!/bin/sh
# All that `npm test` runs, in an order that keeps two cores busy: tests of clusters wait much, and the others give way to them.

gently() { nice -n 5 "$@"; }

FAILURES=$(mktemp)
export FAILURES
trap 'rm -f "$FAILURES"' EXIT
reporters='--reporter default --reporter ./test/support/note-failures.ts'

# Waits for a job, and notes its name if it failed.
failed=
join() { wait "$1" || failed="$failed, $2"; }

# It has no time limit, so it takes what the others leave.
nice -n 19 oxlint --type-aware &
lint=$!

# The faults and the lab look closely at times. So beside them runs only what starts no servers.
vitest run $reporters --project faults &
faults=$!
gently tsc --noEmit && gently tsc -p web && gently tsx scripts/released-versions.ts || failed=', types or released versions'
gently vitest run $reporters --maxWorkers 1 --project unit --project simulation &
unit=$!
join $faults 'faults or lab'

if [ -z "$failed" ]; then
  vitest run $reporters --maxWorkers 1 --project cluster &
  cluster=$!
  gently vitest run $reporters --project contracts --project e2e --project integration || failed=', contracts, e2e or integration'
  join $cluster cluster
fi
join $unit 'unit or simulation'
join $lint lint
[ -z "$failed" ] || { cat "$FAILURES" >&2; echo "failed, see above: ${failed#, }" >&2; exit 1; }
