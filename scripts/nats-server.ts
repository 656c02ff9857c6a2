// Ensures that the tests have a nats-server. If none is recent enough, this downloads Debian's newest package from the machine's configured
// mirror and unpacks it into node_modules/.cache. It installs nothing and does not change apt's sources. To test another version, set
// STARLING_NATS_SERVER=/path/to/nats-server.
import { chmodSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { findNatsServer, natsServerCache } from '../src/operations/cluster/nats-server-binary.ts';
import { versionMin, versionMinReplicated } from '../src/events/jetstream/server-version.ts';
import { fetchPackages } from './debian-packages.ts';

function main(): void {
  const isChosen = Boolean(process.env['STARLING_NATS_SERVER']);
  const found = findNatsServer(process.env, isChosen ? versionMin : versionMinReplicated);
  if ('path' in found) return;
  if (isChosen) return fail(found.problem);
  console.log(`nats-server: ${found.problem}; fetching Debian's newest package ...`);
  try {
    fetchPackages(['nats-server'], natsServerCache, (unpacked) => {
      chmodSync(join(unpacked, 'usr/sbin/nats-server'), 0o755);
      renameSync(join(unpacked, 'usr/sbin/nats-server'), join(natsServerCache, 'nats-server'));
    });
  } catch (cause) {
    return fail(`${found.problem}, and Debian's package could not be fetched: ${cause instanceof Error ? cause.message : String(cause)}`);
  }
  const fetched = findNatsServer(process.env);
  if ('problem' in fetched) return fail(fetched.problem);
  console.log(`nats-server: ready in ${fetched.path}`);
}

function fail(problem: string): void {
  console.error(`
Cluster tests need nats-server ${versionMinReplicated} or later, and single-server tests need ${versionMin}: ${problem}.
Ways to get it:
  - your system's package, if it is new enough
  - a release from the NATS project, unpacked to a folder on PATH
  - a binary anywhere else, named by STARLING_NATS_SERVER=/path/to/nats-server
`);
  if (process.argv.includes('--optional')) console.error('Continuing without it: the tests that need NATS will be skipped.');
  else process.exitCode = 1;
}

main();
