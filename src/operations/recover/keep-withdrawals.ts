import type { EventLog } from '../../events/event-log.ts';
import type { EventType } from '../../events/event-types.ts';
import { streamOwner, userStreamOf, type UserId } from '../../events/ids.ts';
import { packEventPosition } from '../../events/position.ts';
import type { AccountKey } from '../../platform/handle.ts';
import { plainArray } from '../../projections/postgres/database.ts';
import { readCommits } from '../log-copy/read-commits.ts';
import { createFilter } from '../log-repair/give-up/give-up.ts';
import { countLostTypes } from '../log-repair/give-up/lost-types.ts';
import { readOwners } from '../log-repair/give-up/owners.ts';
import { findPrecautions } from '../log-repair/give-up/precautions.ts';
import { recreateEvents, type Addition } from '../log-repair/give-up/recreate-events.ts';
import { keyOfUsersRow } from '../log-repair/give-up/traces.ts';
import type { ReadModels } from '../log-repair/read-models.ts';
import type { OperationContext } from '../runtime/context.ts';
import { reserveHandle } from './lost-accounts.ts';

// The read models are the last record of commits that the log has lost. Before they are rebuilt, whatever those commits took back is
// appended again, as a repair would do.

/** The types of the appended events. */
export interface KeptWithdrawals {
  readonly recreated: readonly EventType[];
  /** These close the site, because something that cannot be recreated may have restricted it. */
  readonly precautions: readonly EventType[];
}

interface Loss {
  readonly log: EventLog;
  /** The last surviving commit. */
  readonly end: number;
  readonly readModels: ReadModels;
  append(additions: readonly Addition[]): Promise<void>;
}

export async function keepWithdrawals({ log, end, readModels, append }: Loss, operation: OperationContext): Promise<KeptWithdrawals> {
  const { counts } = await countLostTypes(readModels, async (last, visit) => {
    for await (const batch of readCommits(log, 'start', Math.min(last, end), operation.signal)) for (const commit of batch) visit(commit);
  });
  const hasRows = readModels.network.last > end;
  if (hasRows) await append(await reserveUsernames(log, end, readModels));
  const network = { ...readModels.network, last: (await log.tail())!.position.commit };
  const found = hasRows ? await recreateEvents(log, { ...readModels, network }, operation) : undefined;
  const uncovered = [...counts.keys()].filter((type) => !found?.covered.has(type as EventType));
  const closing = await findPrecautions([{ commit: Infinity, stream: undefined, isWitnessed: true }], uncovered, log);

  const surviving = await withoutLostSubjects(found?.additions ?? [], log, readModels);
  const owners = await readOwners(
    surviving.map(({ stream }) => stream),
    log,
  );
  const isNeeded = createFilter([...owners].filter(([, { isDeleted }]) => isDeleted).map(([stream]) => stream));
  const [precautions, recreated] = [closing.filter(isNeeded), surviving.filter(isNeeded)];
  await append([...precautions, ...recreated]);
  return { recreated: recreated.map(({ event }) => event.type), precautions: precautions.map(({ event }) => event.type) };
}

/** Keeps the lost accounts that other servers know: see `lost-accounts.ts`. */
async function reserveUsernames(log: EventLog, end: number, { database, network: { schema } }: ReadModels): Promise<Addition[]> {
  const text = `with remote as (select id from ${schema}.users where handle like '%@%'),
      contacts as (select follower as one, followee as other from ${schema}.follows
        union all select sender, user_id from ${schema}.deliveries)
    select id, ${keyOfUsersRow} as key from ${schema}.users where place >= $1 and handle not like '%@%' and id in (
      select one from contacts where other in (table remote) union select other from contacts where one in (table remote))`;
  const rows = await database.transaction({ noTimeout: true }, (db) =>
    db.query<{ id: UserId; key: AccountKey }>({ text, values: [packEventPosition(end + 1, 0)] }),
  );
  const additions: Addition[] = [];
  for (const { id, key } of rows) {
    const stream = userStreamOf(id);
    if ((await log.head(stream)) === 'no-stream')
      additions.push({ stream, event: reserveHandle({ stream, key, handleEvents: [] })[0]![0]! });
  }
  return additions;
}

/**
 * Unlike a repair, this has no placeholders for the lost accounts and posts, so no event may refer to them. Whoever registers a lost
 * username also gets its id, and must inherit nothing.
 */
async function withoutLostSubjects(all: readonly Addition[], log: EventLog, { database, network }: ReadModels): Promise<Addition[]> {
  const deleted = all.flatMap(({ event }) => (event.type === 'PostDeleted' ? event.postId : []));
  // A repair also deletes the posts that only the read models have.
  const text = `select id from ${network.schema}.posts where id = any($1::uuid[])`;
  const rows = deleted.length > 0 ? await database.query<{ id: string }>({ text, values: [plainArray(deleted)] }) : [];
  const lostPosts = new Set(rows.map(({ id }) => id));
  async function surviving(ids: readonly UserId[]): Promise<UserId[]> {
    const heads = await Promise.all(ids.map((id) => log.head(userStreamOf(id))));
    return ids.filter((_, index) => heads[index] !== 'no-stream');
  }

  const kept: Addition[] = [];
  for (const { stream, event } of all) {
    const { blockedId, mutedId, followerId, userId } = event as object as Partial<Record<string, UserId>>;
    // The stream of a claim need not exist.
    const owner = event.type === 'HandleClaimed' ? undefined : streamOwner(stream);
    const users = [owner, blockedId, mutedId, followerId, userId].filter((id) => id !== undefined);
    if ((await surviving(users)).length < users.length || (event.type === 'PostDeleted' && lostPosts.has(event.postId))) continue;
    const to = event.type === 'MessageSent' ? await surviving(event.to) : undefined;
    if (to?.length !== 0) kept.push({ stream, event: { ...event, ...(to && { to }) } });
  }
  return kept;
}
