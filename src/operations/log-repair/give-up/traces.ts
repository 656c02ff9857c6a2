import { limits } from '../../../config/limits.ts';
import type { DomainEvent } from '../../../events/event-types.ts';
import { userStreamOf, type StreamName, type UserId } from '../../../events/ids.ts';
import { unpackCommitNumber } from '../../../events/position.ts';
import { noPassword } from '../../../network/identity/accounts/login-methods.ts';
import { findCorruption } from '../../../projections/postgres/corruption.ts';
import { plainArray } from '../../../projections/postgres/database.ts';
import { isMissingTable } from '../../../projections/postgres/failures.ts';
import type { ReadModels } from '../read-models.ts';

/** What a row says about the missing commit that added it. */
export interface Trace {
  readonly stream: StreamName;
  /** True for a post, a like or a repost, whose commit restricts nothing else. */
  readonly isHarmless: boolean;
  /** Set if the commit created an account or a channel. */
  readonly firstEvent: DomainEvent | null;
}

/** A table, its column for the owner of the stream, and SQL for `firstEvent`. */
const sources = [
  ['posts', 'author_id'],
  ['messages', 'sender'],
  ['likes', 'user_id'],
  ['reposts', 'user_id'],
  ['blocks', 'blocker'],
  ['users', 'id', `json_build_object('type', 'UserRegistered', 'handle', handle, 'name', handle, 'passwordHash', '${noPassword}')`],
  ['channels', 'id', `json_build_object('type', 'ChannelCreated', 'access', access, 'posting', posting)`],
] as const;

/** Returns them by commit number. */
export async function findTraces(missing: readonly number[], readModels: ReadModels | undefined): Promise<Map<number, Trace>> {
  const traces = new Map<number, Trace>();
  if (readModels === undefined) return traces;
  for (const [table, owner, firstEvent = 'null'] of sources) {
    const text = `select ${owner} as id, place, ${firstEvent} as event from ${readModels.network.schema}.${table}
      where place / ${limits.eventsPerCommitMax} = any($1::bigint[])`;
    const rows = await readModels.database
      .transaction({ noTimeout: true }, (db) =>
        db.query<{ id: UserId; place: string; event: DomainEvent | null }>({ text, values: [plainArray(missing)] }),
      )
      .catch((error: unknown) => (isMissingTable(error) || findCorruption(error) ? [] : Promise.reject(error)));
    const isHarmless = ['posts', 'likes', 'reposts'].includes(table);
    for (const { id, place, event } of rows)
      traces.set(unpackCommitNumber(place), { stream: userStreamOf(id), isHarmless, firstEvent: event });
  }
  return traces;
}
