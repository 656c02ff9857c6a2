import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { readContinuousBackup } from '../../../../src/network/instance/continuous-backup/status.ts';
import { forgetProgress, saveProgress, type BackupProgress } from '../../../../src/network/instance/continuous-backup/table.ts';
import { signUp } from '../../../support/user-client.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';

let system: WholeSystem;
let last: { readonly commit: number; readonly time: number };

beforeAll(async () => {
  system = await startWholeSystem();
  await signUp(system.urls[0], 'ada');
});
beforeEach(async () => {
  await system.services.database.query({ text: 'delete from starling.continuous_backup' });
  const { position, time } = (await system.node.log.tail())!;
  last = { commit: position.commit, time };
});
afterAll(() => system.stop());

const save = (progress: Partial<BackupProgress>, more = {}) =>
  saveProgress(system.services.database, {
    location: '/b',
    holder: 'one',
    leaseMs: 0,
    progress: { startedAt: last.time, ...progress },
    ...more,
  });
const readAfter = (seconds: number) =>
  readContinuousBackup(system.services.database, system.node.log, { now: () => last.time + seconds * 1000 });

test('an idle site has no lag, and an uncopied commit or image ages even across a restart', async () => {
  await save({ fullBackupAt: 1, copiedCommit: last.commit });
  expect(await readAfter(600)).toMatchObject({ lagSeconds: 0, warnings: [] });
  await save({ mediaWaitingSince: last.time });
  expect((await readAfter(600))?.warnings).toEqual([expect.stringContaining('600 seconds behind, because it is still copying media')]);
  await save({ mediaWaitingSince: null, copiedCommit: last.commit - 1 });
  await save({ startedAt: last.time + 500_000 }, { holder: 'restarted' });
  expect(await readAfter(600)).toMatchObject({ lagSeconds: 600, soundAt: new Date(last.time).toISOString() });
});

test('a new location is not sound until it has a full backup of its own', async () => {
  await save({ fullBackupAt: 1, copiedCommit: last.commit });
  await save({}, { location: '/other' });
  expect(await readAfter(90)).toMatchObject({ soundAt: null, warnings: ['the continuous backup to /other has no full backup yet'] });
});

test('a server that cannot begin does not claim that the location has no full backup', async () => {
  await save({ failure: 'cannot begin' });
  expect((await readAfter(0))?.warnings).toEqual(['the continuous backup to /b is failing: cannot begin']);
});

test('another gateway can neither take a held lease nor remove its status', async () => {
  await save({}, { leaseMs: 600_000 });
  expect(await save({}, { holder: 'two' })).toBe(false);
  expect(await forgetProgress(system.services.database)).toBeUndefined();
  await save({});
  expect(await forgetProgress(system.services.database)).toBe('/b');
  expect(await readAfter(0)).toBeNull();
});
