import { expect, test } from 'vitest';

// The rule of src/network/instance/media/sweeper.ts, for one upload, in every order of what can happen. It takes for granted that a command ends before the
// lease of its claim does. test/network/instance/media/sweeper.test.ts holds the SQL to each part of the rule.

const rule = { claimRenews: true, usesNotedTime: true, waitsForReadModel: true, markStopsClaims: true };

const beginning = {
  claims: 0,
  commandsUnderWay: 0,
  /** How many living posts show it, after each event. */
  log: [0],
  readModelAt: 0,
  lease: 'runs' as 'runs' | 'ended' | 'ended before the note',
  /** Null: only the time is noted. */
  notedEnd: undefined as number | null | undefined,
  marked: false,
};
type World = typeof beginning;

function* stepsFrom(world: World, parts: typeof rule): Generator<Partial<World>> {
  const { claims, commandsUnderWay, log, readModelAt, lease, notedEnd, marked } = world;
  const living = log.at(-1)!;
  if (claims < 3 && !(marked && parts.markStopsClaims))
    yield { claims: claims + 1, commandsUnderWay: commandsUnderWay + 1, lease: parts.claimRenews ? 'runs' : lease };
  // A command fails, or makes a post.
  if (commandsUnderWay > 0) for (const after of [log, [...log, living + 1]]) yield { commandsUnderWay: commandsUnderWay - 1, log: after };
  if (living > 0) yield { log: [...log, living - 1] };
  // A crash of PostgreSQL also takes the read model back.
  for (const place of log.keys()) yield { readModelAt: place };
  if (lease === 'runs' && commandsUnderWay === 0) yield { lease: 'ended' };

  yield { notedEnd: null, lease: lease === 'runs' ? lease : 'ended before the note' };
  if (notedEnd === null) yield { notedEnd: log.length - 1 };
  if (typeof notedEnd !== 'number' || (parts.waitsForReadModel && readModelAt < notedEnd)) return;
  if (log[readModelAt] === 0 && (parts.usesNotedTime ? lease === 'ended before the note' : lease !== 'runs')) yield { marked: true };
}

function allWorlds(parts: typeof rule): World[] {
  const found = new Map([[JSON.stringify(beginning), beginning]]);
  for (const world of found.values())
    for (const step of stepsFrom(world, parts)) found.set(JSON.stringify({ ...world, ...step }), { ...world, ...step });
  return [...found.values()];
}

const losesPicture = ({ marked, log }: World) => marked && log.at(-1)! > 0;

test('the sweeper takes pictures of deleted posts, and in no order of events one of a living post', () => {
  const worlds = allWorlds(rule);
  expect(worlds.filter(losesPicture)).toEqual([]);
  expect(worlds.some(({ marked, log }) => marked && log.length > 1)).toBe(true);
});

test.each(Object.keys(rule))('without "%s" it would', (part) => {
  expect(allWorlds({ ...rule, [part]: false }).some(losesPicture)).toBe(true);
});
