import { decider } from '../../../src/network/commands.ts';
import { eventTypes } from '../../../src/network/events.ts';
import { fixedSeeds } from '../../support/seeds.ts';
import { markersIn } from './choices.ts';
import { writeRandomHistory } from './random-history.ts';

export interface Coverage {
  readonly seeds: readonly number[];
  /** The commands and the personal fields, such as `PostCreated.text`, that no history uses. */
  readonly unused: readonly string[];
  /** The fields that hold a marker, but are not declared as personal. */
  readonly undeclared: readonly string[];
}

/** The rarest commands are missing from almost every second history. */
const seedsMax = 20;

// Numbers and ids cannot hold a marker, so rules.test.ts covers votes and parents, and inviter.test.ts the uses of invitations.
// The marked site covers the digest.
const unmarkable = ['PollVoted.choices', 'InvitationUsed.userIds', 'PostScheduled.parentId', 'RemoteActorChanged.digest'];

/**
 * Finds seeds whose histories together use every command and every personal field. A new generator changes every history, so a fixed list
 * of seeds would lose a rare command that has nothing to do with the change.
 */
export async function findCoveringSeeds(): Promise<Coverage> {
  const personal = new Set(Object.entries(eventTypes).flatMap(([type, event]) => event.personal.map((field) => `${type}.${field}`)));
  let marked = new Set(unmarkable);
  let unused = new Set<string>([...decider.definitions.keys(), ...personal.difference(marked)]);
  const seeds: number[] = [];
  for (const seed of fixedSeeds(seedsMax)) {
    if (unused.size === 0) break;
    const { commits, commandTypes } = await writeRandomHistory(seed);
    marked = marked.union(new Set(commits.flatMap(({ events }) => events.flatMap(markedFields))));
    const left = unused.difference(marked).difference(commandTypes);
    if (left.size < unused.size) seeds.push(seed);
    unused = left;
  }
  return { seeds, unused: [...unused], undeclared: [...marked.difference(personal)] };
}

function markedFields(event: { readonly type: string }): string[] {
  return Object.entries(event).flatMap(([field, value]) => (markersIn(value).length > 0 ? `${event.type}.${field}` : []));
}
