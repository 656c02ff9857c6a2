import { readFile, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { copyLog } from '../../../src/operations/log-copy/copy-log.ts';
import { redactDeleted } from '../../../src/operations/log-copy/forget.ts';
import { readCommits } from '../../../src/operations/log-copy/read-commits.ts';
import { openLmdbImport, openLmdbLog } from '../../../src/events/lmdb/log.ts';
import type { EventLog, RecordedCommit } from '../../../src/events/event-log.ts';
import type { PostId } from '../../../src/network/model/values/post-id.ts';
import type { ReportId } from '../../../src/network/model/values/report-id.ts';
import { userStreamOf, type CommandId, type UserId } from '../../../src/events/ids.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { networkProjection } from '../../../src/network/tables.ts';
import { digestTable } from '../../../src/projections/replay/digest.ts';
import { systemRandom } from '../../../src/platform/random.ts';
import { tempDir } from '../../support/temp-dir.ts';
import { eventually } from '../../support/wait-for.ts';
import { allProjections, usePostgres } from '../projections/setup.ts';
import { createWriter, postIdOf } from '../projections/writer.ts';
import { eventTypes } from '../../../src/network/events.ts';
import { live } from '../../../src/network/model/sql/live-schema.ts';

const postgres = usePostgres();
const ports = { random: systemRandom, logger: silentLogger };
const quiet = { signal: new AbortController().signal, report: () => undefined };

/**
 * User 1 keeps one post and deletes another. User 2 edits their profile, likes, replies and deletes their account. User 5 reports user 3
 * and two posts by user 4, and one of the post reports is closed. Then users 3, 4 and 5 delete their accounts.
 */
async function fill(log: EventLog): Promise<void> {
  const writer = createWriter(log);
  for (const user of [1, 2, 3, 4, 5]) await writer.register(user);
  await writer.post(1, 1, 'kept #tag');
  const stream = userStreamOf(writer.userId(1));
  const details = { contentWarning: 'secret warning' };
  const metadata = { commandId: 'secret id' as CommandId, fingerprint: 'secretprint' };
  const events = [{ type: 'PostCreated', postId: postIdOf(2), text: 'secret text #secret_tag', details }] as const;
  await log.append(stream, await log.head(stream), { time: 1_700_000_100_000, events, metadata });
  const otherWriter = createWriter(log);
  const other = userStreamOf(otherWriter.userId(2));
  const append = async (...all: Parameters<typeof otherWriter.append>[1]) =>
    log.append(other, await log.head(other), { time: 1_700_000_200_000, events: all as never });
  await append({ type: 'ProfileChanged', bio: 'secret bio' });
  await append({ type: 'PostLiked', postId: postIdOf(2), authorId: writer.userId(1) });
  await append({
    type: 'PostCreated',
    postId: postIdOf(3),
    text: 'secret answer',
    inReplyTo: { postId: postIdOf(1), authorId: writer.userId(1) },
  });
  await log.append(stream, await log.head(stream), { time: 1_700_000_300_000, events: [{ type: 'PostDeleted', postId: postIdOf(2) }] });
  await append({ type: 'PostDeleted', postId: postIdOf(3) });
  await append({ type: 'AccountDeleted' });
  await writer.post(3, 4, 'secret post of a reported account');
  await writer.post(4, 5, 'evidence of 4');
  await writer.post(4, 6, 'secret post that nobody has reported');
  await writer.post(4, 7, 'secret of a closed report');
  const [three, four] = [writer.userId(3), writer.userId(4)];
  const report = (id: number, reason: string, about: { readonly userId: UserId; readonly postId?: PostId }) =>
    ({ type: 'ReportMade', reportId: reportIdOf(id), ...about, reason }) as const;
  await writer.append(userStreamOf(writer.userId(5)), [
    report(1, 'evidence of 5', { userId: three }),
    report(2, 'more evidence of 5', { userId: four, postId: postIdOf(5) }),
    report(3, 'more evidence of 5', { userId: four, postId: postIdOf(7) }),
    { type: 'ReportClosed', reportId: reportIdOf(3) },
  ]);
  for (const user of [3, 4, 5]) await writer.append(userStreamOf(writer.userId(user)), [{ type: 'AccountDeleted' }]);
}

const reportIdOf = (number: number) => postIdOf(1_000 + number) as string as ReportId;

async function readAllCommits(log: EventLog): Promise<RecordedCommit[]> {
  const all: RecordedCommit[] = [];
  for await (const batch of readCommits(log, 'start', (await log.tail())!.position.commit, quiet.signal)) all.push(...batch);
  return all;
}

async function readAllFiles(directory: string): Promise<string> {
  const files = await readdir(directory, { recursive: true, withFileTypes: true });
  const texts = files.filter((file) => file.isFile()).map((file) => readFile(join(file.parentPath, file.name), 'latin1'));
  return (await Promise.all(texts)).join('\n');
}

describe('log copy --forget', () => {
  test('preserves positions, and omits the content of deleted posts and accounts', async () => {
    const [from, to] = [await tempDir('from'), await tempDir('to')];
    const source = await openLmdbLog({ eventTypes, directory: from, ...ports });
    onTestFinished(() => source.close());
    await fill(source);
    const target = await openLmdbImport({ eventTypes, directory: to, source, ...ports });
    await copyLog(await redactDeleted(source, quiet, Date.now()), target, quiet);
    await target.close();
    const copied = await openLmdbLog({ eventTypes, directory: to, ...ports });
    onTestFinished(() => copied.close());

    const [before, after] = [await readAllCommits(source), await readAllCommits(copied)];
    expect(await readAllFiles(from)).toContain('secret text');
    const copy = await readAllFiles(to);
    expect(copy).not.toContain('secret');
    for (const kept of ['evidence of 4', 'evidence of 5']) expect(copy).toContain(kept);
    expect(copied.id).toBe(source.id);
    const structureOf = ({ metadata: _metadata, events, ...commit }: RecordedCommit) => ({ ...commit, events: events.length });
    expect(after.map(structureOf)).toEqual(before.map(structureOf));

    // Both logs produce the same read models.
    const [original, redacted] = [await postgres.project(source), await postgres.project(copied)];
    for (const { reach, database } of [original, redacted]) {
      await reach((await source.tail())!.position);
      await eventually(async () => !(await networkProjection.cleanUp!.isNeeded(database, live)), 'deleted accounts are cleaned up');
    }
    for (const { schema, tables } of allProjections)
      for (const { name: table } of tables) {
        expect(await digestTable(redacted.database, schema, table)).toEqual(await digestTable(original.database, schema, table));
      }
  });
});

test('--forget keeps alt text only for visible or reported images, and produces the same rows', async () => {
  const writer = createWriter();
  const image = (n: number) => ({
    id: String(n).repeat(32),
    width: 4,
    height: 3,
    animated: false,
    blurhash: 'L0',
    description: `scene ${n}`,
  });
  const post = (n: number) => ({ type: 'PostCreated', postId: postIdOf(n), text: '', details: { media: [image(n)] } }) as const;
  const by = (user: number, ...events: Parameters<typeof writer.append>[1]) => writer.append(userStreamOf(writer.userId(user)), events);
  for (const user of [1, 2]) await writer.register(user);
  await by(1, post(1), post(2), post(3), { type: 'ProfileChanged', avatar: image(4), header: image(5) });
  await by(1, { type: 'ProfileChanged', avatar: image(6) }, { type: 'ProfileChanged', avatar: null });
  await by(2, { type: 'ReportMade', reportId: reportIdOf(1), userId: writer.userId(1), postId: postIdOf(3), reason: 'look' });
  await by(2, { type: 'ProfileChanged', header: image(0) }, { type: 'ProfileChanged', header: null });
  await by(2, post(7), { type: 'ProfileChanged', avatar: image(8), header: image(9) }, { type: 'AccountDeleted' });
  for (const n of [2, 3]) await writer.remove(1, n);

  const all = [1, 2, 3, 4, 5, 6, 7, 8, 9];
  async function expectInCopy(source: EventLog, kept: readonly number[]): Promise<void> {
    const directory = await tempDir('to');
    const target = await openLmdbImport({ eventTypes, directory, source, ...ports });
    await copyLog(source, target, quiet).finally(() => target.close());
    const copied = await openLmdbLog({ eventTypes, directory, ...ports });
    const text = JSON.stringify(await readAllCommits(copied).finally(() => copied.close()));
    expect(all.filter((n) => text.includes(image(n).description))).toEqual(kept);
  }
  await expectInCopy(writer.log, all);
  const redacted = await redactDeleted(writer.log, quiet, Date.now());
  await expectInCopy(redacted, [1, 3, 5]);
  const digests = [];
  for (const log of [writer.log, redacted]) {
    const { reach, database } = await postgres.project(log);
    await reach((await log.tail())!.position);
    await eventually(async () => !(await networkProjection.cleanUp!.isNeeded(database, live)), 'deleted accounts are cleaned up');
    digests.push(await digestTable(database, live, 'picture_uses'));
  }
  expect(digests[1]).toEqual(digests[0]);
  expect(all.filter((n) => !redacted.redactions.hasImage(image(n).id, undefined))).toEqual([1, 3, 5]);
});
