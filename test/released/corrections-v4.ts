import type { Step } from './steps.ts';

/** Changes the steps in which the release was wrong. The recording itself is never edited. */
export function applyCorrections(steps: readonly Step[]): void {
  const step = (name: string): Step => steps.find((each) => each.name === name)!;

  // A post's own pictures can be kept in an edit even after the database was lost.
  step('edit of pictures for ada').needs = [];

  // A group lists a placeholder for each unavailable member, so that it does not look smaller than it is.
  step('/api/v1/conversations for appOfAda').answer.body[0].accounts.push({ acct: '-' });
}
