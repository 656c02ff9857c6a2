import type { UserId } from '../../../../events/ids.ts';
import type { Backfill } from '../../../model/ports/fediverse.ts';
import type { RemoteActor } from '../../stores/actors/actor.ts';
import { findActorById } from '../../stores/actors/queries.ts';
import { findRemoteObjects } from '../../stores/objects/queries.ts';
import { hostOf } from '../../protocol/document.ts';
import type { FederatingServices } from '../../server/services.ts';
import type { Task } from '../../delivery/tasks/task.ts';
import { createPlan, type Plan } from './backfill/plan.ts';
import { claim, findState, type BackfillState, type Subject } from './backfill/queries.ts';
import { enqueueRound } from './backfill/task.ts';

type Remote = Pick<RemoteActor, 'userId' | 'uri'>;

/** Called only if there is something to fetch. Returning false prevents it. */
type Admit = () => boolean;

const isDue = (state: BackfillState | undefined): boolean => !state?.running && !state?.isFresh;
const profilePlan = (): Plan => createPlan({ type: 'account', withPosts: true });

/** Updates a post and its thread, and fetches the replies below it, unless that was done recently. `userId` is its author. */
export function backfillThread(
  services: FederatingServices,
  { id, userId, uri }: Remote & { readonly id: string },
  admit: Admit,
): Promise<Backfill | null> {
  return start(services, { kind: 'thread', subject: id, userId }, uri, (state) =>
    isDue(state) && admit() ? createPlan({ type: 'post', uri, isFirst: true }, { type: 'recheck' }) : undefined,
  );
}

/** Updates a profile with its pinned and latest posts. If that was done recently and `wantsOlder` is set, it fetches the next older posts. */
export function backfillProfile(
  services: FederatingServices,
  { userId, uri }: Remote,
  wantsOlder: boolean,
  admit: Admit,
): Promise<Backfill | null> {
  return start(services, { kind: 'profile', subject: userId, userId }, uri, (state) => {
    if (isDue(state)) return admit() ? profilePlan() : undefined;
    return wantsOlder && state?.older && !state.running && admit() ? createPlan(state.older) : undefined;
  });
}

/** Like `backfillProfile`, however recently that was done. */
export async function fetchProfile(services: FederatingServices, { userId, uri }: Remote): Promise<void> {
  await start(services, { kind: 'profile', subject: userId, userId }, uri, profilePlan);
}

/** Updates an account and its counts, at most once a day. No server sends us the changes of someone whom nobody here follows. */
export async function refreshIfStale(services: FederatingServices, { userId, uri }: Remote): Promise<void> {
  await start(services, { kind: 'account', subject: userId, userId }, uri, (state) =>
    isDue(state) ? createPlan({ type: 'account', withPosts: false }) : undefined,
  );
}

async function start(
  services: FederatingServices,
  subject: Subject,
  uri: string,
  decide: (state: BackfillState | undefined) => Plan | undefined,
): Promise<Backfill | null> {
  const state = await findState(services.database, subject);
  const plan = decide(state);
  if (plan === undefined) return state ?? null;
  const key = await claim(services.database, subject, plan, state);
  if (key === undefined) return start(services, subject, uri, decide);
  await enqueueRound(services, key, hostOf(uri));
  return { id: key.id, running: true, found: 0 };
}

/** Nothing adds this task any more, but a stored queue may still hold it. */
export const fetchRepliesTask: Task<string> = {
  name: 'fetch replies',
  async run(services, uri) {
    const [known] = await findRemoteObjects(services.database, uri);
    if (known) await backfillThread(services, { id: known.id, userId: known.authorId, uri }, () => true);
  },
};

export const fetchProfileTask: Task<UserId> = {
  name: 'fetch profile',
  async run(services, userId) {
    const actor = await findActorById(services.database, userId);
    if (actor) await fetchProfile(services, actor);
  },
};
