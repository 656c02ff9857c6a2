import { expect, test } from 'vitest';
import { projections } from '../../../src/network/tables.ts';
import { chooseNextMove, type Move, type Placement } from '../../../src/projections/balancing/next-move.ts';
import { fc } from '../../support/fast-check.ts';

const nodes = ['a', 'b', 'c', 'd', 'e'];
const anyPlacements = fc
  .array(fc.record({ weight: fc.integer({ min: 1, max: 9 }), holder: fc.constantFrom(...nodes), candidates: fc.shuffledSubarray(nodes) }), {
    maxLength: 8,
  })
  .map((all): Placement[] => all.map((placement, index) => ({ ...placement, projection: `p${index}` })));

/** Starling's own projections and perhaps an extension's, placed at random on `count` nodes that can run them all. */
function realPlacements(count: number): fc.Arbitrary<Placement[]> {
  const all = [...projections, { name: 'extension', weight: 1 }];
  const candidates = nodes.slice(0, count);
  return fc
    .array(fc.constantFrom(...candidates), { minLength: projections.length, maxLength: all.length })
    .map((holders) => holders.map((holder, at) => ({ projection: all[at]!.name, weight: all[at]!.weight ?? 1, holder, candidates })));
}

/** Applies moves until there is none, and fails if an assignment recurs. */
function settle(start: readonly Placement[]): { placements: readonly Placement[]; moves: Move[] } {
  const moves: Move[] = [];
  const visited = new Set<string>();
  for (let placements = start; ;) {
    const assignment = placements.map(({ holder }) => holder).join();
    expect(visited).not.toContain(assignment);
    visited.add(assignment);
    const move = chooseNextMove(placements);
    if (move === undefined) return { placements, moves };
    moves.push(move);
    placements = placements.map((each) => (each.projection === move.projection ? { ...each, holder: move.to } : each));
  }
}

const loadOf = (placements: readonly Placement[], node: string): number =>
  placements.reduce((sum, { holder, weight }) => sum + (holder === node ? weight : 0), 0);

test('moves go only to candidates, never cycle, and end when no projection would have a less loaded node', async () => {
  await fc.assert(
    fc.property(anyPlacements, (start) => {
      const { placements, moves } = settle(start);
      for (const { projection, to } of moves) expect(start.find((each) => each.projection === projection)!.candidates).toContain(to);
      for (const { holder, weight, candidates } of placements)
        for (const node of candidates) expect(loadOf(placements, node) + weight).toBeGreaterThanOrEqual(loadOf(placements, holder));
    }),
    { numRuns: 1_000 },
  );
});

test('the move does not depend on the order of projections or nodes', async () => {
  await fc.assert(
    fc.property(anyPlacements, (placements) => {
      const reversed = placements.toReversed().map((each) => ({ ...each, candidates: each.candidates.toReversed() }));
      expect(chooseNextMove(reversed)).toEqual(chooseNextMove(placements));
    }),
  );
});

test.each([2, 3, 4])('with %i nodes, the network projection has a node to itself', async (count) => {
  await fc.assert(
    fc.property(realPlacements(count), (start) => {
      const [network, ...others] = settle(start).placements;
      expect(others.map(({ holder }) => holder)).not.toContain(network!.holder);
    }),
  );
});

test.each([1, 2, 3, 4])('a node that joins %i others causes one move, or none if every projection has its own node', async (count) => {
  await fc.assert(
    fc.property(realPlacements(count), (start) => {
      const joined = settle(start).placements.map((each) => ({ ...each, candidates: [...each.candidates, 'new'] }));
      expect(settle(joined).moves.map(({ to }) => to)).toEqual(count < start.length ? ['new'] : []);
    }),
  );
});
