import type { Handle } from '../../platform/handle.ts';
import type { EventLog } from '../../events/event-log.ts';
import { userStreamOf, type UserId } from '../../events/ids.ts';
import { isInactive } from '../../network/visibility/accounts-sql.ts';
import type { MuteTiming } from '../../network/graph/relationships/mute-term.ts';
import { live } from '../../network/model/sql/live-schema.ts';
import { plainArray } from '../../projections/postgres/database.ts';
import type { NamedContext } from '../people/names.ts';
import type { ArchivedAccount } from './archived-account.ts';
import type { Following } from './following-file.ts';
import type { ItemImporter } from './item-importer.ts';
import type { FollowOptions } from '../../network/graph/follow-options/events.ts';
import { indexByUsername } from '../people/site-id.ts';

// Follows, blocks and mutes from personal files never register anybody: that would take the handles of people who may want to join later.

/**
 * Restores the follows among users whose archives are imported together. With `reportOthers`, their other follows are reported as skipped.
 */
export async function importFollowsAmongArchives(
  accounts: readonly ArchivedAccount[],
  reportOthers: boolean,
  importer: ItemImporter,
  context: NamedContext,
): Promise<void> {
  if (accounts.every(({ following }) => following.length === 0)) return;
  const findAccount = indexByUsername(accounts, ({ formerName }) => formerName);
  const database = await context.readModels?.();
  for (const { owner, formerName, server, siteId, following, followOptions } of accounts) {
    const followerId = context.names.idOf(owner);
    let everFollowed: ReadonlySet<UserId> | undefined;
    for (const handle of following) {
      const followee = findAccount(handle, { server, siteId });
      const item = `${formerName} follows ${handle}`;
      if (followee === undefined || followee.owner === owner) {
        if (reportOthers) importer.skipItem('follows of people outside this import: name the archive with --follows to add them', item);
        continue;
      }
      // Anybody can add a line to their own export, so only the followee's export proves an approval.
      const isConfirmed = followee.followers?.has(formerName as Handle);
      if (followee.locked && isConfirmed === false) {
        importer.skipItem('follows of private accounts whose own export does not list that follower', item);
        continue;
      }
      const followeeId = context.names.idOf(followee.owner);
      const canApprove = isConfirmed && (await database?.query({ text: selectLock, values: [followeeId] }))?.length;
      if (canApprove && context.log) everFollowed ??= await readEverFollowed(context.log, followerId);
      // An approval that was given before is not repeated: the followee may have removed the follower since.
      const needsApproval = canApprove && everFollowed?.has(followeeId) === false;
      const isNew = await importFollow(importer, followerId, followeeId, followOptions.get(handle), item);
      if (isNew && needsApproval)
        await importer.send('approved follower', followeeId, followerId, { type: 'AcceptFollower', followerId }, item);
    }
  }
}

/** Returns whether the follow was new. */
async function importFollow(
  importer: ItemImporter,
  followerId: UserId,
  followeeId: UserId,
  options: Partial<FollowOptions> | undefined,
  item: string,
): Promise<boolean> {
  const isNew = await importer.send('follow', followerId, followeeId, { type: 'FollowUser', followeeId }, item);
  if (options) {
    // A newer file may have other options, and a command id cannot be reused with other content.
    const key = [followeeId, ...Object.keys(options)].join(' ');
    await importer.send('follow option', followerId, key, { type: 'SetFollowOptions', followeeId, ...options }, item);
  }
  return isNew;
}

const selectLock = `select from ${live}.locks where user_id = $1 and ended is null`;

/** Everyone whom the user has followed or asked to follow, even if that has ended. */
async function readEverFollowed(log: Pick<EventLog, 'read'>, user: UserId): Promise<Set<UserId>> {
  const followees = new Set<UserId>();
  for await (const commits of log.read(userStreamOf(user)))
    for (const event of commits.flatMap(({ events }) => events)) if (event.type === 'UserFollowed') followees.add(event.followeeId);
  return followees;
}

/** Follows the local users who have the same handles. */
export async function importFollowing(
  { owner, handles, followOptions }: Following,
  importer: ItemImporter,
  context: NamedContext,
): Promise<void> {
  await context.names.load([owner]);
  const followerId = context.names.idOf(owner);
  const present = await findUsers(context, handles, `not ${isInactive('users.id')}`);
  for (const [done, handle] of handles.entries()) {
    if (present.has(handle)) context.report({ phase: 'follows', done, total: handles.length, unit: 'rows' });
    const followeeId = context.names.idOf(handle);
    if (present.has(handle)) await importFollow(importer, followerId, followeeId, followOptions.get(handle), handle);
    else importer.skipItem('follows of people who have no active account here', handle);
  }
}

/** Suspended users are blocked and muted too, because they may be restored. */
export async function importBlocksAndMutes(
  { owner, blocked, muted }: ArchivedAccount,
  importer: ItemImporter,
  context: NamedContext,
): Promise<void> {
  if (blocked.length + muted.length === 0) return;
  const ownerId = context.names.idOf(owner);
  const present = await findUsers(context, [...blocked, ...muted.map(({ handle }) => handle)]);
  for (const handle of blocked) {
    const otherId = context.names.idOf(handle);
    if (present.has(handle)) await importer.send('block', ownerId, otherId, { type: 'BlockUser', otherId }, handle);
    else importer.skipItem('blocks of people who have no account here', handle);
  }
  for (const { handle, until } of muted) {
    const [otherId, timing] = [context.names.idOf(handle), remainingMuteTiming(until, context)];
    if (!present.has(handle)) importer.skipItem('mutes of people who have no account here', handle);
    else if (timing) await importer.send('mute', ownerId, otherId, { type: 'MuteUser', otherId, ...timing }, handle);
  }
}

/** Undefined if the mute has expired. */
export function remainingMuteTiming(until: number | undefined, { clock }: NamedContext): MuteTiming | undefined {
  if (until === undefined) return {};
  return until > clock.now() ? { term: { until, seconds: Math.ceil((until - clock.now()) / 1000) } } : undefined;
}

async function findUsers({ names, readModels }: NamedContext, handles: readonly Handle[], condition = 'true'): Promise<Set<Handle>> {
  await names.load(handles);
  const database = await readModels?.();
  const rows = await database?.query<{ id: UserId }>({
    text: `select id from ${live}.users where id = any($1::uuid[]) and ${condition}`,
    values: [plainArray(handles.map(names.idOf))],
  });
  const ids = new Set(rows?.map(({ id }) => id));
  return new Set(handles.filter((handle) => ids.has(names.idOf(handle))));
}
