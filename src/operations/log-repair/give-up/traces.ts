import { limits } from '../../../config/limits.ts';
import type { DomainEvent } from '../../../events/event-types.ts';
import { userStreamOf, type StreamName, type UserId } from '../../../events/ids.ts';
import { unpackCommitNumber } from '../../../events/position.ts';
import { noPassword } from '../../../network/identity/accounts/login-methods.ts';
import { findCorruption } from '../../../projections/postgres/corruption.ts';
import { plainArray } from '../../../projections/postgres/database.ts';
import { isMissingTable } from '../../../projections/postgres/failures.ts';
import type { ReadModels } from '../read-models.ts';
import { selectHandleChanges } from '../../../network/identity/handles/events.ts';

/** What a row says about the missing commit that added it. */
export interface Trace {
  readonly stream: StreamName;
  /** True for a post, a like or a repost, whose commit restricts nothing else. */
  readonly isHarmless: boolean;
  /** The commit's first events, if it created an account or a channel, or claimed or changed a handle. */
  readonly events: readonly DomainEvent[];
}

/** The tables may be those of an earlier release, whose handles were the keys. */
export const keyOfUsersRow = `coalesce(to_jsonb(users) ->> 'user_key', handle)`;

/** A table, its column for the owner of the stream, and SQL for one of `events`. They are in the order of those. */
const sourcesIn = (schema: string) =>
  [
    ['posts', 'author_id'],
    ['messages', 'sender'],
    ['likes', 'user_id'],
    ['reposts', 'user_id'],
    ['blocks', 'blocker'],
    [
      'users',
      'id',
      `json_build_object('type', 'UserRegistered', 'handle', ${keyOfUsersRow}, 'name', handle, 'passwordHash', '${noPassword}')`,
    ],
    ['channels', 'id', `json_build_object('type', 'ChannelCreated', 'access', access, 'posting', posting)`],
    ['handle_claims', 'name_id', `json_build_object('type', 'HandleClaimed', 'userId', user_id, 'version', version, 'number', number)`],
    [
      `(${selectHandleChanges(schema)}) change`,
      'owner',
      `jsonb_strip_nulls(to_jsonb(change) - 'owner' - 'place') || '{"type": "HandleChanged"}'`,
    ],
  ] as const;

/** Returns them by commit number. */
export async function findTraces(missing: readonly number[], readModels: ReadModels | undefined): Promise<Map<number, Trace>> {
  const traces = new Map<number, Trace>();
  if (readModels === undefined) return traces;
  const { schema } = readModels.network;
  for (const [table, owner, eventSql = 'null'] of sourcesIn(schema)) {
    const text = `select ${owner} as id, place, ${eventSql} as event from ${table.startsWith('(') ? table : `${schema}.${table}`}
      where place / ${limits.eventsPerCommitMax} = any($1::bigint[])`;
    const rows = await readModels.database
      .transaction({ noTimeout: true }, (db) =>
        db.query<{ id: UserId; place: string; event: DomainEvent | null }>({ text, values: [plainArray(missing)] }),
      )
      .catch((error: unknown) => (isMissingTable(error) || findCorruption(error) ? [] : Promise.reject(error)));
    const isHarmless = ['posts', 'likes', 'reposts'].includes(table);
    for (const { id, place, event } of rows) {
      const commit = unpackCommitNumber(place);
      traces.set(commit, {
        stream: userStreamOf(id),
        isHarmless,
        events: [...(traces.get(commit)?.events ?? []), ...(event ? [event] : [])],
      });
    }
  }
  return traces;
}
