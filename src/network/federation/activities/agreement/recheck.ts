import { crc32 } from 'node:zlib';
import type { UserId } from '../../../../events/ids.ts';
import { findActorById } from '../../stores/actors/queries.ts';
import { refreshActor } from '../../stores/actors/resolve.ts';
import { syncPostTask } from '../fetches/tasks.ts';
import { enqueueTasks, isTemporary, ignoreFetchFailure, type Task } from '../../delivery/tasks/task.ts';
import { hostOf } from '../../protocol/document.ts';
import { syncFollowers } from './followers.ts';
import { restateFollows } from './restated-follows.ts';
import { sendSignsOfLife } from './sign-of-life.ts';
import { fetchProfile } from '../fetches/backfill.ts';
import { hasLocalFollower } from '../posts/relevance.ts';
import { rewinds } from '../../../instance/rewinds/setting.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { limits } from '../../../../config/limits.ts';
import type { Trigger } from '../../delivery/outbox/publisher.ts';
import type { FederatingServices } from '../../server/services.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { isInactive } from '../../../visibility/accounts-sql.ts';
import { recheckActorTask } from '../profiles/updates.ts';

// Other servers do not repeat what this site has refused, missed or forgotten. It therefore asks them for the current state.

interface Recheck {
  readonly userId: UserId;
  /** What the whole site has been through, if that is the reason. */
  readonly after?: 'gap' | 'rewind';
  /** The posts that are left. It is absent in the first step. */
  readonly uris?: readonly string[];
}

const postsPerStep = 5;
const stepDelayMs = 5_000;
/** Across all servers, so that other tasks keep their share. */
const accountDelayMs = 1_000;
const hourMs = 3_600_000;
const hoursPerWeek = 7 * 24;
/** Servers retry for longer than this, so a shorter interruption loses nothing. */
const toleratedGap = "interval '1 day'";

/** These tasks have their own lane, so that they hold up no other fetch from the server. */
const laneOf = (server: string): string => `recheck of ${server}`;

/** Checks an account's profile, followers and latest posts, in small steps. */
export const recheckAccountTask: Task<Recheck> = {
  name: 'recheck account',
  async run(services, { userId, after, uris }, attempt) {
    const actor = await findActorById(services.database, userId);
    if (actor === undefined) return;
    if (uris === undefined) {
      if (!(await refreshActor(services, actor))) return;
      await checkFollowersTask.run(services, userId, attempt).catch(async (error: unknown) => {
        skipUnlessTemporary(error);
        // Without a rewind, a Follow could overtake the removal of its follower, and undo it.
        if (after === 'rewind') await restateFollows(services, userId);
      });
      if (after && (await hasLocalFollower(services.database, userId))) await fetchProfile(services, actor);
    }
    const remaining = uris ?? (await listLatestPosts(services.database, userId));
    for (const uri of remaining.slice(0, postsPerStep)) await syncPostTask.run(services, uri, attempt).catch(skipUnlessTemporary);
    if (remaining.length <= postsPerStep) return;
    const input = { userId, uris: remaining.slice(postsPerStep) };
    await enqueueTasks(services, recheckAccountTask, [{ input, host: laneOf(hostOf(actor.uri)), userId, delayMs: stepDelayMs }]);
  },
};

export const checkFollowersTask: Task<UserId> = {
  name: 'check followers',
  async run(services, userId) {
    const actor = await findActorById(services.database, userId);
    if (actor && !actor.isSuspended) await syncFollowers(services, actor);
  },
};

function skipUnlessTemporary(error: unknown): void {
  if (isTemporary(error)) throw error;
  ignoreFetchFailure(error);
}

async function listLatestPosts(db: Queryable, userId: UserId): Promise<string[]> {
  const text = `select uri from ${live}.remote_objects where author_id = $1 and not is_message order by place desc limit ${limits.remoteRecheckPostsMax}`;
  return (await db.query<{ uri: string }>({ text, values: [userId] })).map(({ uri }) => uri);
}

export const recheckWhenRestored: Trigger = ({ event, user: userId }, services) =>
  event.type === 'AccountRestored'
    ? findActorById(services.database, userId).then(
        (actor) =>
          actor && enqueueTasks(services, recheckAccountTask, [{ input: { userId }, host: laneOf(hostOf(actor.uri)), userId, delayMs: 0 }]),
      )
    : undefined;

const hasContent = `exists (select from ${live}.remote_objects where author_id = user_id)`;
const isFollowed = `exists (select from ${live}.follows where followee = user_id union all select from ${live}.follow_requests where followee = user_id)`;

/** After a gap, it contacts all servers and checks all accounts. Otherwise each server and each account has its turn once a week. */
export async function scheduleRechecks(services: FederatingServices): Promise<void> {
  const { database, logId, clock } = services;
  if (services.membersOnly.isOn) return;
  const [due] = await database.query<{ hadGap: boolean; hasForgotten: boolean }>({
    name: 'rechecks-due',
    text: `select (active_at > now() - ${toleratedGap}) is not true as "hadGap", active_at is null as "hasForgotten"
      from starling.federation_checkpoints
      where log_id = $1 and (date_trunc('hour', active_at) = date_trunc('hour', now())) is not true`,
    values: [logId],
  });
  if (due === undefined) return;
  await waitForLogTail(services);
  const hour = Math.floor(clock.now() / hourMs) % hoursPerWeek;
  if (due.hadGap) {
    await sendSignsOfLife(services, () => true, hourMs);
    const after = due.hasForgotten && services.settings.current(rewinds).length > 0 ? 'rewind' : 'gap';
    await enqueueForAccounts(services, `${isFollowed} or ${hasContent}`, recheckAccountTask, (userId): Recheck => ({ userId, after }));
  } else {
    // A site that only others could not reach has seen no gap.
    await sendSignsOfLife(services, (server) => crc32(server) % hoursPerWeek === hour, hoursPerWeek * hourMs);
    const hasTurn = `get_byte(uuid_send(user_id), 15) % ${hoursPerWeek} = ${hour}`;
    await enqueueForAccounts(services, `${hasTurn} and ${isFollowed}`, checkFollowersTask, (id) => id);
    // An author who hides their posts tells only the servers of their followers.
    await enqueueForAccounts(services, `${hasTurn} and ${hasContent}`, recheckActorTask, (subject) => ({ subject, minute: 0 }));
  }
  await database.query({ text: 'update starling.federation_checkpoints set active_at = now() where log_id = $1', values: [logId] });
}

async function enqueueForAccounts<Input>(
  services: FederatingServices,
  condition: string,
  task: Task<Input>,
  toInput: (userId: UserId) => Input,
): Promise<void> {
  const text = `select user_id as "userId", server from ${live}.remote_actors
    where user_id > $1 and not ${isInactive('remote_actors.user_id')} and (${condition}) order by user_id limit 1000`;
  for (let [after, count] = ['00000000-0000-0000-0000-000000000000', 0]; ;) {
    const accounts = await services.database.query<{ userId: UserId; server: string }>({ text, values: [after] });
    if (accounts.length === 0) return;
    await enqueueTasks(
      services,
      task,
      accounts.map(({ userId, server }) => ({ input: toInput(userId), host: laneOf(server), userId, delayMs: count++ * accountDelayMs })),
    );
    after = accounts.at(-1)!.userId;
  }
}
