import type { Table } from '../../../../bin/extension.d.ts';
import type { EventLog, RecordedCommit } from '../../../../src/events/event-log.ts';
import type { DomainEvent } from '../../../../src/events/event-types.ts';
import { userStreamOf } from '../../../../src/events/ids.ts';
import type { PostDetails } from '../../../../src/network/content/posts/details.ts';
import type { RecordId } from '../../../../src/network/content/records/keys.ts';
import type { Tables } from '../../../../src/network/extension/tables/layout.ts';
import { createExtensionProjection } from '../../../../src/network/extension/tables/projection.ts';
import { runQuery } from '../../../../src/network/extension/tables/query.ts';
import { readCommits } from '../../../../src/operations/log-copy/read-commits.ts';
import type { Logger } from '../../../../src/platform/logger.ts';
import type { Database } from '../../../../src/projections/postgres/database.ts';
import { applyCommits, cleanUpStep, type SchemaWriter } from '../../../../src/projections/runner/apply.ts';
import { ensureLive } from '../../../../src/projections/runner/checkpoints.ts';
import { createWriter, postIdOf } from '../../../integration/projections/writer.ts';

export const runs: Table = { from: 'posts', columns: { meters: 'integer' }, map: ({ data }) => data };
export const kudos: Table = { from: 'records:kudos', columns: { meters: 'integer' }, map: ({ data }) => data };
export const running: Tables = {
  runs,
  kudos,
  all_runs: { ...runs, includeNonPublic: true },
  all_kudos: { ...kudos, includeNonPublic: true },
};

export const job = { signal: new AbortController().signal, report: () => undefined };
export const recordIdOf = (number: number) => postIdOf(1_000_000 + number) as string as RecordId;
const dataOf = (meters: number | null) => meters !== null && { data: JSON.stringify({ meters }) };

/** Writes events directly to a log. Users, posts and records are identified by numbers. */
export function createHistory() {
  const writer = createWriter();
  const act = (user: number, event: DomainEvent) => writer.append(userStreamOf(writer.userId(user)), [event]);
  const content = (post: number, meters: number | null, visibility: PostDetails['visibility']) => ({
    postId: postIdOf(post),
    text: `post ${post}`,
    details: { ...dataOf(meters), ...(visibility && { visibility }) },
  });
  const keyOf = (record: number) => ({ recordId: recordIdOf(record), collection: 'kudos', key: `key ${record}` });
  return {
    ...writer,
    act,
    run: (user: number, post: number, meters: number | null, visibility?: PostDetails['visibility']) =>
      act(user, { type: 'PostCreated', ...content(post, meters, visibility) }),
    edit: (user: number, post: number, meters: number | null, visibility?: PostDetails['visibility']) =>
      act(user, { type: 'PostEdited', number: 1, ...content(post, meters, visibility) }),
    give: (user: number, record: number, post: number | null, meters: number | null) =>
      act(user, { type: 'RecordCreated', ...keyOf(record), ...(post !== null && { postId: postIdOf(post) }), ...dataOf(meters) }),
    withdraw: (user: number, record: number) => act(user, { type: 'RecordDeleted', ...keyOf(record) }),
  };
}

/** Creates an extension's tables without a runner, so that a test decides when commits are applied. */
export async function createTables(database: Database, log: EventLog, tables: Tables, version = 1, logger?: Logger) {
  const extension = { name: 'running', version, tables };
  const projection = createExtensionProjection(extension)!;
  const writer: SchemaWriter = { schema: projection.schema, epoch: '0', place: null };
  await ensureLive(database, projection, log.id);
  let applied = 0;
  const sql = (text: string, values: unknown[] = []) =>
    runQuery(database, projection.schema, text, values) as Promise<Record<string, unknown>[]>;
  return {
    extension,
    projection,
    sql,
    meters: async (table: string) => (await sql(`select meters from ${table} order by 1`)).map((row) => row['meters']),
    /** Applies the next commits as one batch. Returns false if there were none. */
    async apply(count = Infinity): Promise<boolean> {
      const all: RecordedCommit[] = [];
      for await (const batch of readCommits(log, 'start', (await log.tail())!.position.commit, job.signal)) all.push(...batch);
      const commits = all.slice(applied, applied + count);
      if (commits.length > 0) await applyCommits(database, projection, writer, commits, logger);
      applied += commits.length;
      return commits.length > 0;
    },
    /** Returns the number of steps. */
    async cleanUp(): Promise<number> {
      let steps = 0;
      while (await cleanUpStep(database, projection, writer)) steps += 1;
      return steps;
    },
  };
}
