import { seedOf } from '../../src/media/plumage.ts';
import type { Need, Recording, Step } from './steps.ts';

/** Changes a copy of a set's recording in place. The file itself is never edited. */
export type Correction = (recording: Recording, available: readonly Need[]) => void;

interface FeedEvent {
  readonly type: string;
  readonly userId: string | null;
  externalId: string | null;
  data: object;
}

export const correctV3: Correction = ({ steps }) => {
  // The total now includes the events that move settings into the log. The figures of the recorded runs are still compared.
  for (const { query, answer } of steps) if (query === 'statistics') delete answer.statistics.amount;
};

/** Apps now get the generated avatar of a user who has not uploaded one. */
const correctAvatars: Correction = ({ steps, commands }) => {
  for (const step of [...steps, ...commands].filter(({ answer }) => answer !== undefined))
    step.answer = JSON.parse(JSON.stringify(step.answer), function (this: { acct?: string }, key, value: unknown) {
      const isAvatar = key.startsWith('avatar') && typeof value === 'string' && this.acct !== undefined && this.acct !== '-';
      return isAvatar ? value.replace('original/missing', String(seedOf(this.acct!))) : value;
    });
};

export const correctV4: Correction = (recording, available) => {
  correctAvatars(recording, available);
  const { steps } = recording;
  const step = (name: string) => find(steps, name);

  // That release did not group notifications.
  for (const notification of step('/api/v1/notifications for appOfAda').answer.body) delete notification.group_key;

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
};

export const correctV5: Correction = (recording, available) => {
  correctAvatars(recording, available);

  // One of these messages renamed the group, which no longer counts as unread.
  find(recording.steps, 'conversations for bo').answer.all.edges[1].node.unread -= 1;
};

/** Moderation histories and the list of reports showed two removed posts, which can no longer be appealed. */
export const eraseV4: Correction = ({ steps, commands }) => {
  for (const step of [...steps, ...commands].filter(({ answer }) => answer !== undefined))
    step.answer = JSON.parse(JSON.stringify(step.answer), (key, value: unknown) => {
      if (typeof value !== 'string' || !value.startsWith('forget-removed')) return value;
      return key === 'deletedText' ? null : '';
    });
};

/** The event feed showed a deleted account, deleted posts and records, and the superseded profiles of remote users. Their events stay. */
export const eraseV5: Correction = ({ steps }) => {
  for (const event of find(steps, 'the first events of the feed').answer) {
    const { type, externalId, data } = event;
    if (externalId === '43') Object.assign(event, { externalId: null, data: {} });
    else if (data.text?.startsWith('forget-') || data.recordId === '01a2bffa-ed74-779e-8bf8-e216e9bdb2f3' || type === 'user.discovered')
      Object.assign(event, { redacted: true, data: {} });
  }
};

/** The event feed showed two deleted accounts, deleted posts and records, former names and data, and the profiles of remote users. */
export const eraseV6: Correction = ({ steps }) => {
  const feed = find(steps, 'the events of the feed');
  const events: FeedEvent[] = feed.answer;
  const userIdsOf = (type: string) => events.filter((event) => event.type === type).map(({ userId }) => userId);
  const [deleted, remote] = [userIdsOf('user.deleted'), userIdsOf('user.discovered')];
  feed.answer = events.filter(({ type, userId }) => !(type === 'channel.joined' && deleted.includes(userId)));
  for (const event of events) {
    const { type, userId, data } = event;
    if (deleted.includes(userId)) event.externalId = null;
    const isFormerProfile = type.startsWith('user.') && remote.includes(userId) && 'name' in data;
    if (/forget-|"username":"josé"\}\}$/.test(JSON.stringify(data))) Object.assign(event, { redacted: true, data: {} });
    else if (isFormerProfile) event.data = {};
  }
};

/** The event feed showed a deleted account, deleted posts, a former name and a former description. */
export const eraseV7: Correction = ({ steps }) => {
  for (const event of find(steps, 'the events of the feed').answer as FeedEvent[]) {
    const data = JSON.stringify(event.data);
    if (event.externalId === '45') event.externalId = null;
    if (data.includes('forget-')) Object.assign(event, { redacted: true, data: {} });
    else event.data = JSON.parse(data.replace(/"(?:Jose|Tuesdays)"/, '""'));
  }
};

/** The responses showed deleted posts, the name of a deleted channel and the former profiles of others, one of which a revert brought back. */
export const eraseV8: Correction = ({ steps }) => {
  for (const step of steps.filter(({ answer }) => answer !== undefined))
    step.answer = JSON.parse(JSON.stringify(step.answer).replaceAll('"Offers, deleted"', '""'));
  const events: FeedEvent[] = find(steps, 'the events of the feed').answer;
  const formerProfiles = ['Board', 'Taken', 'Square'].map((name) => events.find(({ data }) => 'name' in data && data.name === name)!);
  for (const { data } of formerProfiles) Object.assign(data, { name: '' }, 'description' in data && { description: '' });
  for (const event of events)
    if (/forget-(?!purged-by-operator)/.test(JSON.stringify(event.data))) Object.assign(event, { redacted: true, data: {} });

  const { channel } = find(steps, 'reverted for ada').answer;
  channel.name = 'Circle';
  channel.latestRevert.results[0].outcome = 'UNAVAILABLE';
  Object.assign(channel.latestRevert, { reverted: 2, skipped: 1 });
};

function find(steps: readonly Step[], name: string): Step {
  return steps.find((step) => step.name === name)!;
}
