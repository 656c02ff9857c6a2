import { expect } from 'vitest';
import { createAuthenticator } from '../authenticator.ts';
import { gqlAs, serverKey } from '../server-api.ts';
import { eventually } from '../wait-for.ts';
import { clientOf, password, toLiteral, type Client, type Site } from './site.ts';
import { createClient } from '../../../client/src/node.ts';

export interface MarkedUser extends Client {
  readonly handle: string;
  /** Returns a marker for content that the user can remove. */
  mark(label: string): string;
  /** Returns a marker for content that lasts as long as the account. */
  markPermanent(label: string): string;
  /** Records an image that the server has stored for this user. */
  readonly trackImage: (id: string) => void;
  /** Uploads an image with marked alt text, and returns its id. */
  upload(label: string, purpose?: string): Promise<string>;
}

/** Creates content with markers, and returns a function that removes it while keeping the account. */
type Writer = (user: MarkedUser, site: Site) => Promise<() => Promise<unknown>>;

/** When you add a `personal` field to an event, fill it here. */
export const writers: Readonly<Record<string, Writer>> = {
  async profile({ send, mark, upload }) {
    await send('updateProfile', {
      bio: mark('bio'),
      fields: [{ name: mark('field name'), value: mark('field value') }],
      avatar: await upload('avatar', 'avatar'),
      header: await upload('header', 'header'),
    });
    return () => send('updateProfile', { name: 'Anonymous', bio: '', fields: [], avatar: null, header: null });
  },

  /** The user ends with their first handle. Handles outlive their account, so `leaver` forgets the other one. */
  async formerHandle({ handle, send, mark }) {
    const former = mark('former handle');
    for (const each of [former, handle]) await send('changeHandle', { handle: each });
    const forget = () => send('forgetHandle', { handle: former });
    if (handle === 'leaver') await forget();
    return forget;
  },

  async editedPost({ send, mark, upload }) {
    const text = `${mark('post')} #${mark('hashtag')} @${mark('mention')} https://example.org/${mark('link')}`;
    const input = { text, contentWarning: mark('warning'), media: [{ id: await upload('post image') }], commandId: mark('command id') };
    const { id } = (await send('createPost', input, 'post { id } position')).post;
    await send('editPost', { id, text: mark('edit'), contentWarning: mark('edited warning') });
    return () => send('deletePost', { id });
  },

  async imageOfLivePost({ send, markPermanent, upload }) {
    const input = { text: markPermanent('first version'), media: [{ id: await upload('edited-out image') }] };
    const { id } = (await send('createPost', input, 'post { id } position')).post;
    return () => send('editPost', { id, media: [] });
  },

  async scheduledPost({ mutate, send, mark, upload }) {
    const input = {
      text: mark('scheduled post'),
      contentWarning: mark('scheduled warning'),
      media: [{ id: await upload('scheduled image') }],
    };
    const time = new Date(Date.now() + 86_400_000).toISOString();
    const { scheduledPost } = await mutate(`schedulePost(input: ${toLiteral(input)}, scheduledAt: "${time}")`, 'scheduledPost { id }');
    return () => send('cancelScheduledPost', scheduledPost);
  },

  async linkPreview({ send, query, mark, trackImage }, { env }) {
    const input = { text: `${env['STARLING_PREVIEW_ORIGINS']}/${mark('link preview')}` };
    const { id } = (await send('createPost', input, 'post { id } position')).post;
    const readPreview = async () => (await query(`post(id: "${id}") { linkPreview { image { id } } }`)).post.linkPreview;
    trackImage((await eventually(readPreview, 'the post has a preview')).image.id);
    return () => send('deletePost', { id });
  },

  async poll({ send, mark }) {
    const input = { text: 'Which?', poll: { options: [mark('poll option'), 'Neither'], seconds: 3_600 } };
    const { id } = (await send('createPost', input, 'post { id } position')).post;
    return () => send('deletePost', { id });
  },

  async postData({ handle, send, mark, markPermanent }, site) {
    const externalId = markPermanent('external id');
    await clientOf(site, serverKey).send('linkUser', { handle, externalId }, 'position');
    const input = toLiteral({ text: 'With data', topics: [`book:${mark('topic')}`], data: { [mark('data key')]: mark('data value') } });
    const { data, errors } = await gqlAs(site.url, externalId, `mutation { createPost(input: ${input}) { post { id } } }`);
    expect(errors).toEqual([]);
    const setData = (value: object | null) =>
      gqlAs(site.url, externalId, 'mutation ($value: JSON) { updateProfile(input: { data: $value }) { position } }', { value });
    expect((await setData({ username: mark('user data') })).errors).toEqual([]);
    const server = createClient({ url: site.url, serverKey });
    const row = { type: 'post', id: mark('migrated id'), author: externalId, text: 'Migrated', createdAt: '2019-03-04' } as const;
    await server.migrate([row]);
    const { postByExternalId } = await server.asUser(externalId).request(`{ postByExternalId(externalId: "${row.id}") { id } }`);
    return () => Promise.all([setData(null), send('deletePost', data.createPost.post), send('deletePost', postByExternalId)]);
  },

  /** The server deletes the channel of `leaver`, because a channel outlives its managers. */
  async channel({ handle, send, mark, markPermanent, upload }, site) {
    const server = clientOf(site, serverKey);
    const { id } = await server
      .mutate(
        `createChannel(input: { name: "${mark('channel name')}", externalId: "${mark('channel id')}", access: APPROVAL })`,
        'channel { id }',
      )
      .then(({ channel }) => channel);
    await server.mutate(`setChannelRole(input: { id: "${id}", user: "${handle}", role: MANAGER })`);
    await send('updateChannel', { id, description: mark('channel description'), picture: await upload('channel picture', 'avatar') });
    await send('createPost', { channel: id, text: markPermanent('post that outlives its channel') }, 'position');
    const input = { channel: id, text: mark('channel post'), media: [{ id: await upload('channel post image') }] };
    const { post } = await send('createPost', input, 'post { id } position');
    await send('editPost', { ...post, text: mark('edited channel post') });
    await send('pinChannelPost', post);
    async function remove(): Promise<void> {
      await server.mutate(`removeChannelPost(input: { id: "${post.id}" }, reason: "${mark('reason for a removal')}")`);
      await server.mutate(`deleteRemovedPost(input: { id: "${post.id}" })`);
      await server.send('deleteChannel', { id });
    }
    if (handle === 'leaver') await remove();
    return remove;
  },

  async followedTopic({ send, mark }) {
    await send('followTag', { tag: `book:${mark('followed topic')}` });
    return () => send('unfollowTag', { tag: `book:${mark('followed topic')}` });
  },

  async record({ mutate, mark }) {
    await mutate(`extMark(key: "${mark('record key')}", text: "${mark('record data')}")`);
    return () => mutate(`extUnmark(key: "${mark('record key')}")`);
  },

  async message({ send, mark, upload }) {
    const media = [{ id: await upload('message image') }];
    const input = { to: ['operator'], text: mark('message'), contentWarning: mark('message warning'), media };
    const { message } = await send('sendMessage', input, 'message { id } position');
    return () => send('deleteMessage', message);
  },

  async list({ send, mark }) {
    const { list } = await send('createList', { title: mark('list') }, 'list { id } position');
    return async () => {
      await send('renameList', { ...list, title: mark('renamed list') });
      await send('deleteList', list);
    };
  },

  async filter({ send, mark }) {
    const { filter } = await send(
      'createFilter',
      { title: mark('filter'), keywords: [{ keyword: mark('keyword') }] },
      'filter { id } position',
    );
    return () => send('deleteFilter', filter);
  },

  async mutedWord({ send, mark }) {
    await send('muteWord', { word: mark('muted word') });
    return () => send('unmuteWord', { word: mark('muted word') });
  },

  async followedTag({ send, mark }) {
    await send('followTag', { tag: mark('followed tag') });
    return () => send('unfollowTag', { tag: mark('followed tag') });
  },

  async privateNote({ send, mark }) {
    await send('setPrivateNote', { handle: 'operator', text: mark('private note') });
    return () => send('setPrivateNote', { handle: 'operator', text: '' });
  },

  async tracker({ send, markPermanent }) {
    const { tracker } = await send(
      'launchTracker',
      { track: [markPermanent('tracked word')], commandId: markPermanent('tracked word') },
      'tracker { id }',
    );
    return () => send('stopTracker', tracker);
  },

  async passkey({ mutate, send, query, mark }, { smtp }) {
    const { options } = await mutate('beginPasskey', 'options');
    await send('addPasskey', {
      credential: createAuthenticator().create(options, { origin: smtp.settings.publicUrl }),
      name: mark('passkey'),
    });
    const passkey = await eventually(async () => (await query('waysIn { passkeys { id } }')).waysIn.passkeys[0], 'the passkey is listed');
    return () => send('removePasskey', passkey);
  },

  async providerIdentity({ handle, mutate, send }, { provider }) {
    const { url, ticket } = await mutate('beginProviderLink', 'url ticket');
    await send('linkProvider', { ticket, answer: await provider.visit(url, handle) });
    return () => mutate('unlinkProvider');
  },

  async recoveryCode({ mutate }) {
    await mutate('makeRecoveryCode');
    return () => mutate('makeRecoveryCode');
  },

  async email({ token, send, mark }, { url, smtp }) {
    // The address is too new for an undo link, which would retain it for a week.
    await smtp.addConfirmedAddress(url, token, `${mark('email address')}@example.org`);
    return () => send('removeEmail', { password });
  },

  async unconfirmedEmail({ send, mutate, mark }, { smtp }) {
    const address = `${mark('unconfirmed address')}@example.org`;
    await send('changeEmail', { address });
    await smtp.next(address);
    return () => mutate('cancelEmailChange');
  },

  /** This comes last, because other removals need the old password. */
  async password({ send }) {
    return () => send('changePassword', { oldPassword: password, newPassword: `new ${password}` });
  },
};
