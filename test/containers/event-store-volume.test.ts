import { expect, onTestFinished, test } from 'vitest';
import { createEnvFile, withAlias } from '../support/containers/compose.ts';
import { dockerMissing, startDockerMachine } from '../support/containers/docker.ts';

test("the event store gets the volumes that an older image's user has written", async ({ skip }) => {
  if (dockerMissing) return skip(dockerMissing);
  const machine = await startDockerMachine();
  onTestFinished(() => machine.stop());
  const dc = (args: string) => withAlias(machine, `dc -f docker/compose.eventstoredb.yaml ${args}`);
  await machine.run(createEnvFile);
  await dc('create eventstoredb');
  await machine.run(`for volume in starling_eventstoredb starling_eventstoredb-logs; do
    cd "$(docker volume inspect --format '{{.Mountpoint}}' $volume)"
    mkdir --mode 700 index && echo kept >index/chunk && chown -R 1000:1000 .
  done`);
  await expect(dc('run --rm --no-deps eventstoredb')).rejects.toThrow('Permission denied');

  await dc('up --detach --wait eventstoredb');
  expect(await dc('exec eventstoredb cat /var/lib/kurrentdb/index/chunk /var/log/kurrentdb/index/chunk')).toBe('kept\nkept');
});
