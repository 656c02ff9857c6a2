#!/bin/sh
# All that `npm test` runs, in an order that keeps two cores busy.

gently() { nice -n 5 "$@"; }

# The faults leave a core free, but look at times. So beside them runs only what starts no servers and can give way.
vitest run --project faults &
faults=$!
gently tsc --noEmit && gently tsc -p web && gently oxlint --type-aware &&
  gently vitest run --maxWorkers 1 --project unit --project simulation &&
  gently tsx scripts/released-versions.ts
beside=$?
wait $faults || exit
[ $beside = 0 ] || { echo 'types, lint or tests failed while the faults ran: see above' >&2; exit $beside; }

vitest run --project contracts --project e2e --project integration || exit
# These look at times too.
exec vitest run --maxWorkers 2 --project cluster
