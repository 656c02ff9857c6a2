import { expect, test } from 'vitest';

// Model-checks the deletion rule of src/network/instance/media/sweeper.ts for one upload, over every interleaving. The model assumes that a
// command finishes before the lease of its claim expires. sweeper.test.ts checks that the SQL implements each part of the rule.

const rule = { claimRenews: true, usesNotedTime: true, waitsForReadModel: true, markStopsClaims: true };

const initial = {
  claims: 0,
  commandsInFlight: 0,
  /** How many existing posts use the image, after each event. */
  log: [0],
  readModelAt: 0,
  lease: 'runs' as 'runs' | 'ended' | 'ended before the note',
  /** The end of the log as the sweeper noted it. Null while it has noted only the time. */
  notedEnd: undefined as number | null | undefined,
  marked: false,
};
type State = typeof initial;

function* stepsFrom(state: State, parts: typeof rule): Generator<Partial<State>> {
  const { claims, commandsInFlight, log, readModelAt, lease, notedEnd, marked } = state;
  const uses = log.at(-1)!;
  if (claims < 3 && !(marked && parts.markStopsClaims))
    yield { claims: claims + 1, commandsInFlight: commandsInFlight + 1, lease: parts.claimRenews ? 'runs' : lease };
  // A command either fails or creates a post.
  if (commandsInFlight > 0) for (const after of [log, [...log, uses + 1]]) yield { commandsInFlight: commandsInFlight - 1, log: after };
  if (uses > 0) yield { log: [...log, uses - 1] };
  // The read model can also move backward, after a PostgreSQL crash.
  for (const place of log.keys()) yield { readModelAt: place };
  if (lease === 'runs' && commandsInFlight === 0) yield { lease: 'ended' };

  yield { notedEnd: null, lease: lease === 'runs' ? lease : 'ended before the note' };
  if (notedEnd === null) yield { notedEnd: log.length - 1 };
  if (typeof notedEnd !== 'number' || (parts.waitsForReadModel && readModelAt < notedEnd)) return;
  if (log[readModelAt] === 0 && (parts.usesNotedTime ? lease === 'ended before the note' : lease !== 'runs')) yield { marked: true };
}

function reachableStates(parts: typeof rule): State[] {
  const found = new Map([[JSON.stringify(initial), initial]]);
  for (const state of found.values())
    for (const step of stepsFrom(state, parts)) found.set(JSON.stringify({ ...state, ...step }), { ...state, ...step });
  return [...found.values()];
}

const losesImage = ({ marked, log }: State) => marked && log.at(-1)! > 0;

test('the sweeper deletes the images of deleted posts, and never an image that is in use, in any interleaving', () => {
  const states = reachableStates(rule);
  expect(states.filter(losesImage)).toEqual([]);
  expect(states.some(({ marked, log }) => marked && log.length > 1)).toBe(true);
});

test.each(Object.keys(rule))('without "%s", an image in use could be deleted', (part) => {
  expect(reachableStates({ ...rule, [part]: false }).some(losesImage)).toBe(true);
});
