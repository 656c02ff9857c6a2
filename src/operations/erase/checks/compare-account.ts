import { isDeepStrictEqual } from 'node:util';
import { IdSet } from '../../../actors/id-set.ts';
import type { UserEvent } from '../../../events/event-types.ts';
import { userStreamOf, type UserId } from '../../../events/ids.ts';
import { decider, type UserState } from '../../../network/commands.ts';
import { ChangedContent } from './changed-content.ts';
import type { Comparison } from './comparison.ts';
import { nameCommit, pairCommits, unsafe, type CommitPair } from './difference.ts';

type Field = keyof UserState;
type States = [original: UserState, copy: UserState];

/** A deleted account keeps its handle, its key can still be claimed, and moderators can still decide reports about it. */
const usedAfterDeletion: readonly Field[] = [
  'registered',
  'standing',
  'handleClaim',
  'handleVersion',
  'moderated',
  'posts',
  'deletedPosts',
  'messages',
  'deletedMessages',
];

/** Checks that an account has the same content and the same actor state at the cutoff in both logs. */
export async function compareAccount(comparison: Comparison, user: UserId): Promise<void> {
  const content = new ChangedContent();
  const states = await foldStreams(comparison, user, (pair) => content.apply(pair));
  const isDeleted = states[0].standing === 'deleted';
  if (!isDeleted) content.assertAllDeleted();
  const fields = isDeleted ? usedAfterDeletion : (Object.keys(states[0]) as Field[]);
  const field = fields.find((name) => !agreeOn(name, states));
  if (field !== undefined) throw unsafe(await findCause(comparison, user, field), `"${field}" in the state of the account's actor`);
}

/** Calls `visit` with each commit and the states before it. */
async function foldStreams(
  { original, copy, cutoff, operation, pauseIfDue }: Comparison,
  user: UserId,
  visit: (pair: CommitPair, states: States) => void,
): Promise<States> {
  const stream = userStreamOf(user);
  const states: States = [decider.initial(user), decider.initial(user)];
  for await (const pairs of pairCommits(original.read(stream), copy.read(stream), cutoff)) {
    operation.signal.throwIfAborted();
    for (const pair of pairs) {
      visit(pair, states);
      for (const side of [0, 1] as const)
        for (const event of pair[side].events) states[side] = decider.evolve(states[side], event as UserEvent);
    }
    await pauseIfDue();
  }
  return states;
}

/** States may differ between erased content and its deletion, so the cause is the last changed commit before which they agreed. */
async function findCause(comparison: Comparison, user: UserId, field: Field): Promise<string> {
  let cause = '';
  await foldStreams(comparison, user, ([original, copy], states) => {
    if (!isDeepStrictEqual(original.events, copy.events) && agreeOn(field, states)) cause = nameCommit(original);
  });
  return cause;
}

function agreeOn(field: Field, [original, copy]: States): boolean {
  return isDeepStrictEqual(normalize(original[field]), normalize(copy[field]));
}

/** Collections are created on first use, so an empty one equals a missing one. */
function normalize(value: unknown): unknown {
  if (value instanceof IdSet) return value.size === 0 ? null : value.packed();
  if (value === undefined || value === null) return null;
  return typeof value === 'object' && Object.keys(value).length === 0 ? null : value;
}
