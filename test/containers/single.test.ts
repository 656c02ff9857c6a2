import { expect, onTestFinished, test } from 'vitest';
import { crash, untilHealthy } from '../support/containers/compose.ts';
import { buildRelease, dockerMissing, startDockerMachine } from '../support/containers/docker.ts';
import { commandsOf } from '../support/containers/manual.ts';
import { setUpSite } from '../support/containers/site.ts';
import type { Release } from '../support/released-version.ts';

const manual = commandsOf('docs/running/docker.md');
const createFolder = manual.quoted('sudo install --directory --owner 1000 --mode 700 /var/backups/starling');
const backups = ['--volume /var/backups/starling:/backups', '--env STARLING_BACKUP_TO=/backups'].map(manual.quoted).join(' ');
const buildAndRun = manual.block('--name starling').replace('docker run', `docker run ${backups}`);
const remove = manual.quoted('docker stop starling && docker rm starling');
const runOnly = buildAndRun.slice(buildAndRun.indexOf('docker run'));

async function startSingle(release?: Release) {
  const machine = await startDockerMachine();
  onTestFinished(() => machine.stop());
  const starling = (args: string) => machine.run(`docker exec starling starling ${args}`);
  async function start(commands: string): Promise<void> {
    await machine.run(commands);
    await untilHealthy(machine, 'starling');
  }
  await machine.run(createFolder);
  if (release) await buildRelease(machine, release);
  await start(release ? `docker tag starling:${release} starling:local\n${runOnly}` : buildAndRun);
  const site = await setUpSite(await machine.reach('localhost:8080'), await machine.run(manual.quoted('docker logs starling')), starling);
  return { machine, site, start, starling };
}

test('a single container survives a kill and a restart, keeps a second one off its volume, and is restored', async ({ skip }) => {
  if (dockerMissing) return skip(dockerMissing);
  const { machine, site, start, starling } = await startSingle();
  await site.underLoad(async () => {
    await crash(machine, 'starling');
    await start('docker restart starling');
    await expect(machine.run('docker run --rm --volumes-from starling starling:local')).rejects.toThrow('in use');
  });
  await site.expectEverythingKept();
  expect(await starling('status')).toContain('all is well');
  await machine.run('docker exec starling ffprobe -version && docker exec starling perl -e 1');

  await machine.run(manual.block('starling backup'));
  await machine.run(remove);
  await expect(machine.run('docker run --rm --volume starling-data:/data starling:local'), 'the backup is remembered').rejects.toThrow(
    'STARLING_BACKUP_TO: /backups is not on a volume',
  );
  await machine.run('docker volume rm starling-data');
  await machine.run(manual.block('starling-restored'));
  await start(runOnly.replace('starling-data', 'starling-restored'));
  await site.expectEverythingKept();
});

test('a container keeps nothing in its own files without saying so', async ({ skip }) => {
  if (dockerMissing) return skip(dockerMissing);
  const machine = await startDockerMachine();
  onTestFinished(() => machine.stop());
  for (const setting of ['STARLING_BACKUP_TO=/tmp/backups', 'STARLING_MEDIA=/pictures', 'STARLING_MEDIA=/dev/shm/media'])
    await expect(machine.run(`docker run --rm --env ${setting} starling:local`), setting).rejects.toThrow('is not on a volume');
  await expect(machine.run('docker run --rm --user 1234 --tmpfs /own:mode=777 starling:local start --data /own/data 2>&1')).rejects.toThrow(
    /the site will be deleted with this container.+mount an \/etc\/passwd/s,
  );

  await machine.run('docker run --detach --name unnamed starling:local');
  await untilHealthy(machine, 'unnamed');
  expect(await machine.run('docker exec unnamed starling backup /tmp/backup.tar.gz 2>&1')).toContain('the file is not on a volume');
  expect(await machine.run('docker rm --force unnamed >/dev/null && ls /var/lib/docker/volumes/*/_data')).toContain('site.key');
});

test('a single container is upgraded from the image of 0.6.0', { tags: 'costly' }, async ({ skip }) => {
  if (dockerMissing) return skip(dockerMissing);
  const { machine, site, start, starling } = await startSingle('0.6.0');
  const imageOf = () => machine.run("docker inspect --format '{{.Image}}' starling");
  const released = await imageOf();
  await site.underLoad(async () => {
    await machine.run(manual.block('starling backup'));
    await start(buildAndRun.replace('docker run', `${remove}\ndocker run`));
  });
  expect(await imageOf()).not.toBe(released);
  await site.expectEverythingKept();
  expect(await starling('verify --media')).toMatch(/^sound$/m);
});
