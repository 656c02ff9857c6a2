import type { Story } from '../writes.ts';
import { logIn, password } from './accounts.ts';
import { createPost, text } from './content.ts';

export const staffStories: Readonly<Record<string, Story>> = {
  async siteSettings(client, handle) {
    await client.mutate('root', 'proveByPassword', { password });
    for (const isOn of [true, false]) {
      await client.mutate('root', 'setChannelCreators', { creators: isOn ? 'STAFF' : 'EVERYONE' });
      await client.mutate('root', 'setPostLength', { length: isOn ? 1_000 : 500 });
      await client.mutate('root', 'setReactionEmojis', { emojis: isOn ? ['🐦'] : ['👍', '😂', '🎉', '😮', '😢'] });
      await client.mutate('root', 'setMediaPerPost', { count: isOn ? 10 : 4 });
      await client.mutate('root', 'setAccentColor', { color: isOn ? '#336699' : null });
      await client.mutate('root', 'setSmallCommunity', { on: isOn });
      await client.mutate('root', 'setHandleChanges', { allowed: !isOn });
      await client.mutate('root', 'setModerator', { handle, moderator: isOn });
    }
    await client.mutate('root', 'setLinkPreviews', { enabled: false });
    await client.mutate('root', 'setMembersOnly', { enabled: false });
    await client.mutateEach('root', 'setSiteLogo setSiteCover');
    const { version } = (await client.site.query('root', '{ about { version } }')).about;
    const about = { name: 'Birds', description: handle, rules: [], contact: '', privacy: '', language: 'en' };
    await client.mutate('root', 'describeSite', { ...about, version });
  },

  async announcements(client) {
    const { id } = await client.mutate('root', 'publishAnnouncement', { text });
    const [{ revision }] = (await client.site.query('root', '{ announcements { revision } }')).announcements;
    await client.mutate('root', 'editAnnouncement', { id, revision, text: 'Goodbye' });
    await client.mutate('newcomer', 'dismissAnnouncement', { id });
    const [shown] = await client.call('star', 'GET announcements');
    await client.call('star', 'POST announcements/:id/dismiss', [shown.id]);
    await client.mutate('root', 'removeAnnouncement', { id });
  },

  async joining(client, handle) {
    const { code } = (await client.mutate('root', 'createInvitation')).invitation;
    await client.query('visitor', 'invitationValid', `(code: "${code}")`);
    await client.query('visitor', 'inviterName', `(code: "${code}")`);
    await client.query('newcomer', 'invitationChannels', `(code: "${code}") { __typename }`);
    await client.mutate('root', 'endInvitation', { code });
    await client.mutate('root', 'setJoining', { way: 'APPROVAL' });
    async function apply(suffix: string): Promise<string> {
      const input = { handle: `${handle}_${suffix}`, password, reason: text };
      await client.site.query('visitor', 'mutation ($input: RegisterInput!) { register(input: $input) { __typename } }', { input });
      const query = { text: 'select id from starling.applications where handle = $1', values: [input.handle] };
      return (await client.site.database.query<{ id: string }>(query))[0]!.id;
    }
    await client.mutate('root', 'approveApplication', { id: await apply('a') });
    await client.mutate('root', 'refuseApplication', { id: await apply('b') });
    await client.mutate('root', 'refuseApplications', { ids: [await apply('c')] });
    await client.mutate('root', 'setJoining', { way: 'OPEN' });
  },

  async moderation(client, other) {
    const handle = `${other}_m`;
    await logIn(client, 'register', { handle, password });
    await client.mutate('newcomer', 'follow', { handle: 'star' });
    const postId = await createPost(client, 'newcomer');
    await client.mutate('star', 'report', { postId, reason: 'Spam' });
    await client.mutate('root', 'lookAtCase', { handle, postId });
    await client.mutate('root', 'makeNote', { handle, words: text });
    await client.mutateEach('root', 'removeTrend restoreTrend', { tag: 'birds' });
    await client.mutate('root', 'decide', { handle, measures: ['WARN'], words: text });
    const [{ decisionId }] = (await client.site.query('newcomer', '{ standing { history { decisionId } } }')).standing.history;
    await client.mutate('newcomer', 'markStandingRead');
    await client.mutate('newcomer', 'appeal', { decisionId, words: text });
    await client.mutate('root', 'answerAppeal', { handle, decisionId, granted: true });
    const { lastDecision } = (await client.site.query('root', `{ moderation { case(handle: "${handle}") { person { lastDecision } } } }`))
      .moderation.case.person;
    await client.mutate('root', 'decide', { handle, measures: ['SUSPEND'], words: text, seen: lastDecision });
    await client.query('star', 'suspendedAccount', `(idOrHandle: "${handle}") { handle }`);
    const login = `mutation { login(input: { handle: "${handle}", password: "${password}" }) { pass } }`;
    await client.mutate('visitor', 'deleteSuspendedAccount', (await client.site.query('visitor', login)).login);
  },

  async channelModeration(client, name) {
    const id = '<channel>';
    for (const suspended of [true, false]) await client.mutate('root', 'suspendChannel', { id, suspended });
    await client.mutate('root', 'decideChannel', { id, measures: ['REPLACE_MANAGERS'], manager: 'star' });
    const { channel } = await client.mutate('root', 'createChannel', { name, access: 'OPEN' });
    for (const isDefault of [true, false]) await client.mutate('root', 'setDefaultChannel', { id: channel.id, isDefault });
    await client.mutate('root', 'deleteChannel', { id: channel.id });
  },

  async federation(client) {
    await client.mutate('root', 'changeDomainRules', { set: [{ domain: 'other.example', severity: 'SUSPEND' }] });
    await client.mutate('root', 'purgeDomain', { domain: 'other.example' });
    await client.mutate('root', 'changeDomainRules', { remove: ['other.example'] });
    await client.mutate('root', 'retryDeliveries');
  },
};
