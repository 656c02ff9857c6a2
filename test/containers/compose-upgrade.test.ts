import { expect, onTestFinished, test } from 'vitest';
import { createEnvFile, withAlias } from '../support/containers/compose.ts';
import { buildRelease, checkOutCompose, dockerMissing, startDockerMachine } from '../support/containers/docker.ts';
import { commandsOf } from '../support/containers/manual.ts';
import { setUpSite } from '../support/containers/site.ts';

const manual = commandsOf('docs/running/docker.md');
const untilBuilt = `until [ "$(docker exec starling-upgrade starling status | grep -cE '  (up to date|..? events? behind), ')" = 3 ]; do sleep 1; done`;

test.for([
  ['all at once', manual.quoted('dc up --build --detach --wait')],
  ['with a temporary node', manual.block('dc build').replace(/^# Wait .+/m, () => untilBuilt)],
] as const)('a Compose cluster of 0.6.0 is upgraded %s, and loses no acknowledged write', async ([name, upgrade], { skip }) => {
  if (dockerMissing) return skip(dockerMissing);
  const machine = await startDockerMachine();
  onTestFinished(() => machine.stop());
  const run = (commands: string) => withAlias(machine, commands);
  const starling = (args: string) => run(`dc exec gateway starling ${args}`);
  await buildRelease(machine, '0.6.0');
  await checkOutCompose(machine, '0.6.0');
  await run(`${createEnvFile}
    docker tag starling:0.6.0 starling:local
    docker compose -f 0.6.0/docker/compose.yaml --env-file docker/.env up --detach --wait`);
  const site = await setUpSite(await machine.reach('localhost:8080'), await starling('setup'), starling);

  await site.underLoad(() => run(manual.block('gateway backup')));
  console.log(name, await site.underLoad(() => run(upgrade)));
  expect(await run('docker ps --quiet --filter ancestor=starling:0.6.0')).toBe('');
  await site.expectEverythingKept();
  expect(await starling('verify --media')).toMatch(/^sound$/m);
});
