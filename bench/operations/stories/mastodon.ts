import { formOf, sample } from '../../../test/support/images.ts';
import type { TimedClient } from '../client.ts';
import type { Story } from '../writes.ts';
import { inHours, text } from './content.ts';

const accountIdOf = async ({ site }: TimedClient, user: string): Promise<string> =>
  (await site.get(user, '/api/v1/accounts/verify_credentials')).body.id;

export const mastodonStories: Readonly<Record<string, Story>> = {
  async statuses(client) {
    const { id } = await client.call('star', 'POST statuses', [], { status: text });
    await client.call('star', 'PUT statuses/:id', [id], { status: 'Goodbye' });
    const quote = await client.call('newcomer', 'POST statuses', [], { status: text, quoted_status_id: id });
    await client.call('star', 'POST statuses/:quoted/quotes/:id/revoke', [id, quote.id]);
    await client.call('star', 'PUT statuses/:id/interaction_policy', [id], { quote_approval_policy: 'nobody' });
    for (const action of ['pin', 'unpin', 'mute', 'unmute']) await client.call('star', `POST statuses/:id/${action}`, ['<mastodon.post>']);
    await client.call('star', 'DELETE statuses/:id', [id]);
    for (const action of ['favourite', 'reblog', 'bookmark'])
      for (const prefix of ['', 'un']) await client.call('newcomer', `POST statuses/:id/${prefix}${action}`, ['<mastodon.post>']);
    await client.call('newcomer', 'POST polls/:id/votes', ['<mastodon.poll>'], { choices: [0] });
    const scheduled = [(await client.call('star', 'POST statuses', [], { status: text, scheduled_at: inHours(1) })).id];
    await client.call('star', 'GET scheduled_statuses/:id', scheduled);
    await client.call('star', 'PUT scheduled_statuses/:id', scheduled, { scheduled_at: inHours(2) });
    await client.call('star', 'DELETE scheduled_statuses/:id', scheduled);
  },

  async media(client) {
    const form = formOf(sample('location.jpg'));
    for (const version of ['v1', 'v2']) {
      const { id } = await client.call('newcomer', `POST /api/${version}/media`, [], form);
      await client.call('newcomer', 'GET media/:id', [id]);
      await client.call('newcomer', 'PUT media/:id', [id], { description: text });
      await client.call('newcomer', 'DELETE media/:id', [id]);
    }
  },

  async accounts(client, note) {
    const id = [await accountIdOf(client, 'newcomer')];
    for (const action of ['follow', 'unfollow', 'follow'])
      await client.call('newcomer', `POST accounts/:id/${action}`, ['<mastodon.star>']);
    for (const action of ['remove_from_followers', 'block', 'unblock', 'mute', 'unmute'])
      await client.call('star', `POST accounts/:id/${action}`, id);
    await client.call('star', 'POST accounts/:id/note', id, { comment: text });
    for (const decision of ['reject', 'authorize']) {
      await client.call('newcomer', 'POST accounts/:id/follow', ['<mastodon.private>']);
      await client.call('private', `POST follow_requests/:id/${decision}`, id);
    }
    await client.call('star', 'POST reports', [], { account_id: id[0], comment: 'Spam' });
    await client.call('star', 'PATCH accounts/update_credentials', [], { note });
    for (const image of ['avatar', 'header']) await client.call('star', `DELETE profile/${image}`);
    for (const method of ['POST', 'DELETE']) await client.call('friend', `${method} domain_blocks`, [], { domain: 'other.example' });
    for (const action of ['follow', 'unfollow']) await client.call('friend', `POST tags/:name/${action}`, ['birds']);

    const list = [(await client.call('friend', 'POST lists', [], { title: 'Birds' })).id];
    await client.call('friend', 'PUT lists/:id', list, { title: 'Owls' });
    for (const method of ['POST', 'DELETE'])
      await client.call('friend', `${method} lists/:id/accounts`, list, { account_ids: ['<mastodon.fan>'] });
    await client.call('friend', 'DELETE lists/:id', list);
  },

  async filters(client) {
    const old = [(await client.call('friend', 'POST filters', [], { phrase: 'spoiler', context: ['home'] })).id];
    await client.call('friend', 'GET filters/:id', old);
    await client.call('friend', 'PUT filters/:id', old, { phrase: 'ending', context: ['home'] });
    await client.call('friend', 'DELETE filters/:id', old);
    const filter = [(await client.call('friend', 'POST /api/v2/filters', [], { title: 'Spoilers', context: ['home'] })).id];
    await client.call('friend', 'PUT /api/v2/filters/:id', filter, { title: 'Endings' });
    const keyword = [(await client.call('friend', 'POST /api/v2/filters/:id/keywords', filter, { keyword: 'spoiler' })).id];
    for (const part of ['', '/keywords', '/statuses']) await client.call('friend', `GET /api/v2/filters/:id${part}`, filter);
    await client.call('friend', 'GET /api/v2/filters/keywords/:id', keyword);
    await client.call('friend', 'PUT /api/v2/filters/keywords/:id', keyword, { keyword: 'ending' });
    await client.call('friend', 'DELETE /api/v2/filters/keywords/:id', keyword);
    await client.call('friend', 'DELETE /api/v2/filters/:id', filter);
  },

  async notifications(client) {
    await client.call('newcomer', 'POST statuses/:id/favourite', ['<mastodon.post>']);
    const [{ id, group_key: key }] = await client.call('star', 'GET notifications');
    await client.call('star', 'GET notifications/:id', [id]);
    for (const part of ['', '/accounts']) await client.call('star', `GET /api/v2/notifications/:key${part}`, [key]);
    await client.call('star', 'POST notifications/:id/dismiss', [id]);
    await client.call('star', 'POST /api/v2/notifications/:key/dismiss', [key]);
    await client.call('star', 'POST markers', [], { notifications: { last_read_id: id } });
    for (const version of ['v1', 'v2']) {
      await client.call('star', `POST /api/${version}/notifications/clear`);
      for (const method of ['PATCH', 'PUT']) await client.call('shy', `${method} /api/${version}/notifications/policy`, [], {});
    }
    // A request has the id of its sender.
    async function mention(): Promise<string> {
      const stranger = await client.site.signUp();
      await client.site.post(stranger, { text: 'Hello @shy' });
      await client.site.caughtUp();
      return accountIdOf(client, stranger);
    }
    const request = { id: await mention() };
    await client.call('shy', 'GET notifications/requests/:id', [request.id]);
    await client.call('shy', 'POST notifications/requests/:id/dismiss', [request.id]);
    await client.call('shy', 'POST notifications/requests/dismiss', [], { id: [await mention()] });
    await client.call('shy', 'POST notifications/requests/:id/accept', [await mention()]);
    await client.call('shy', 'POST notifications/requests/accept', [], { id: [await mention()] });

    await client.call('newcomer', 'POST statuses', [], { status: 'Hello @friend', visibility: 'direct' });
    const [conversation] = await client.call('friend', 'GET conversations');
    await client.call('friend', 'POST conversations/:id/read', [conversation.id]);
    await client.call('newcomer', 'DELETE conversations/:id', [(await client.call('newcomer', 'GET conversations'))[0].id]);
  },
};
