import { rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runCommand } from '../../../support/command-line.ts';
import type { RawSettings } from '../../../../src/config/config.ts';
import { ensureCheckpoint, recordCheckpoint } from '../../../../src/network/integration/webhooks/checkpoint.ts';
import { postgresFolder } from '../../../../src/platform/disk/data-directory.ts';
import { statusOf, warningAbout } from '../../../support/dependency-status.ts';
import { freshData } from '../../../support/fresh-data.ts';
import { tempDir } from '../../../support/temp-dir.ts';
import { signUp } from '../../../support/user-client.ts';
import { eventually } from '../../../support/wait-for.ts';
import { startReceiver } from '../../../support/webhook-receiver.ts';
import { startWholeSystem } from '../../../support/whole-system.ts';
import { systemStreamsOf } from '../../../../src/operations/runtime/system-streams.ts';

const quiet = { signal: new AbortController().signal, report: () => undefined };

async function start(settings: RawSettings) {
  const system = await startWholeSystem(settings);
  let stopping: Promise<void> | undefined;
  const stop = () => (stopping ??= system.stop());
  onTestFinished(stop);
  // With an empty database, requests fail until the read models have been built.
  await system.caughtUp();
  return {
    ...system,
    stop,
    /** Each post has its own author, because sessions are lost with the database. */
    post: async (text: string) => (await signUp(system.urls[0], `by_${text}`))[0].post(text),
    sql: (text: string) => system.node.readSide!.database.query({ text }),
    delivered: () => eventually(async () => (await statusOf(system)).webhook?.lagSeconds === 0, 'the webhook is up to date'),
  };
}

async function useEmptyDatabase(data: string): Promise<void> {
  await rm(join(data, postgresFolder), { recursive: true, force: true });
  await rename(join(await freshData('empty'), postgresFolder), join(data, postgresFolder));
}

test('a new webhook starts at the end, ignores a replay, and resumes at a new URL after it was removed', async () => {
  const [data, receiver, moved] = [await freshData('webhook'), await startReceiver(), await startReceiver()];
  let system = await start({ data });
  await system.post('history');
  expect((await statusOf(system)).webhook).toBeNull();
  await system.stop();

  system = await start({ data, ...receiver.settings });
  await system.post('first');
  await system.runOperation({ job: 'replay', arguments: {} }, quiet);
  await system.post('second');
  expect(await receiver.until('second')).toEqual(['first', 'second']);
  await system.stop();

  system = await start({ data });
  await system.post('paused');
  expect(await statusOf(system)).toMatchObject({ warnings: [], webhook: { origin: null } });
  await system.stop();

  system = await start({ data, ...moved.settings });
  expect(await moved.until('paused')).toEqual(['paused']);
  await system.runOperation({ job: 'seek-webhook', arguments: { to: 'start' } }, quiet);
  await system.delivered();
  expect(moved.texts()).toEqual(['paused', 'history', 'first', 'second', 'paused']);
});

test('a backup and a copy of the log continue with the first undelivered event', async () => {
  const [folder, receiver] = [await tempDir('webhook'), await startReceiver()];
  const [file, restored, copy] = [join(folder, 'backup'), join(folder, 'restored'), join(folder, 'copy')];
  let system = await start(receiver.settings);
  await system.post('delivered');
  await system.delivered();
  receiver.stop();
  await system.post('waiting');
  await system.runOperation({ job: 'backup', arguments: { file } }, quiet);
  await system.post('lost');
  await system.stop();

  expect(await runCommand(['restore', file, '--data', restored, '--log-level', 'warn'])).toBe(0);
  await useEmptyDatabase(restored);
  await receiver.restart();
  system = await start({ data: restored, ...receiver.settings });
  await system.delivered();
  receiver.stop();
  await system.post('copied');
  await system.stop();

  expect(await runCommand(['log', 'copy', restored, copy, '--forget', '--log-level', 'warn'])).toBe(0);
  await useEmptyDatabase(copy);
  await receiver.restart();
  await start({ data: copy, ...receiver.settings });
  expect(await receiver.until('copied')).toEqual(['delivered', 'waiting', 'copied']);
});

test('a lost or invalid checkpoint repeats recent events, and never skips any', async () => {
  const [data, receiver] = [await freshData('webhook'), await startReceiver()];
  receiver.stop();
  let system = await start({ data, ...receiver.settings });
  await system.post('waiting');
  await system.stop();
  await useEmptyDatabase(data);
  await receiver.restart();
  system = await start({ data, ...receiver.settings });
  await receiver.until('waiting');
  await system.delivered();

  const isRecorded = async () => (await system.sql('select from starling.webhook where record_at is null')).length > 0;
  await eventually(async () => {
    await system.sql(`update starling.webhook set record_at = record_at - interval '10 minutes'`);
    return isRecorded();
  }, 'the checkpoint is copied to the log');
  await system.delivered();
  expect(await isRecorded(), 'an idle webhook appends nothing more').toBe(true);

  await system.post('recent');
  await system.delivered();
  await system.sql('delete from starling.webhook');
  await system.delivered();
  expect(receiver.texts()).toEqual(['waiting', 'recent', 'recent']);

  const moveAheadOfLog = `update starling.webhook set cursor = overlay(cursor placing 'f' from 20), epoch = default`;
  await system.sql(moveAheadOfLog);
  await system.post('last');
  expect(await receiver.until('last')).toEqual(['waiting', 'recent', 'recent', 'recent', 'last']);
});

test('asks for a seek if no checkpoint matches the log', async () => {
  const [data, receiver] = [await freshData('webhook'), await startReceiver()];
  let system = await start({ data });
  const ports = { ...system.node, ...system.node.readSide!, systemStreams: systemStreamsOf(system.node) };
  await ensureCheckpoint(ports, 'now');

  // A copy that renumbers the commits has the same effect.
  await system.sql(`update starling.webhook set cursor = overlay(cursor placing 'f' from 20)`);
  await recordCheckpoint(ports);
  await system.stop();
  system = await start({ data, ...receiver.settings });
  await warningAbout(system, 'starling webhook seek');
  await system.runOperation({ job: 'seek-webhook', arguments: { to: 'now' } }, quiet);
  await system.post('resumed');
  await receiver.until('resumed');
});
