import type { Need, Step } from './steps.ts';

/** Returns the steps with corrections where the release was wrong. The recording itself is never edited. */
export function withCorrections(recorded: readonly Step[], available: readonly Need[]): readonly Step[] {
  const steps = structuredClone(recorded);
  const step = (name: string): Step => steps.find((each) => each.name === name)!;

  // A post's own pictures can be kept in an edit even after the database was lost.
  step('edit of pictures for ada').needs = [];

  // A group lists a placeholder for each unavailable member, so that it does not look smaller than it is.
  step('/api/v1/conversations for appOfAda').answer.body[0].accounts.push({ acct: '-' });

  // Mastodon sends this id as a number, and iOS apps reject a string.
  const subscription = step('/api/v1/push/subscription for appOfAda').answer.body;
  subscription.id = Number(subscription.id);

  // A request to join now counts as waiting. The appeal against this moderator's own decision no longer does.
  const { moderation } = step('cases for mod').answer;
  moderation.waiting += (available.includes('database') ? 1 : 0) - 1;

  // This post was edited after the report and then deleted. Nobody reported the later version, so moderators cannot read it.
  moderation.cases[0].post.edits = [];

  // As on their account status page, moderators do not learn who made a decision about them.
  for (const entry of step('record for mod').answer.moderation.record) if (entry.handle === 'mod') entry.by = null;

  return steps;
}
