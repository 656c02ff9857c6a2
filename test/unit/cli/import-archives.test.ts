import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { checkFiles } from '../../../src/import/check-files.ts';
import { readPosts } from '../../../src/import/posts-file.ts';
import { type FileUser, handleOf } from '../../../src/import/users.ts';
import { tempDir } from '../../support/temp-dir.ts';

/** Writes all files to one folder, and returns the posts that would be imported from the first. */
async function read(files: Readonly<Record<string, unknown>>, author?: string) {
  const folder = await tempDir('archive');
  for (const [name, content] of Object.entries(files))
    await writeFile(join(folder, name), typeof content === 'string' ? content : JSON.stringify(content));
  const posts = join(folder, Object.keys(files)[0]!);
  const context = { signal: new AbortController().signal, count: () => undefined };
  const checked = await checkFiles({ posts, author: author as FileUser | undefined, wasPublic: true }, context);
  const found: unknown[] = [];
  for await (const batch of readPosts(checked.posts!))
    for (const { author: by, time, text, replyTo, details } of batch)
      found.push([handleOf(by!), time && new Date(time).toISOString(), text, ...(replyTo ? [replyTo] : []), ...(details ? [details] : [])]);
  return { found, leftOut: checked.leftOut.map(({ count }) => count) };
}

describe('a Twitter archive', () => {
  const tweet = (id: number, time: string, text: string, more: object = {}) => ({
    tweet: { id_str: `1626922779105759${id}`, created_at: `Sat Feb 18 ${time} +0000 2023`, full_text: text, ...more },
  });
  const tweets = [
    tweet(235, '12:33:11', 'Low tide &amp; fog: https://t.co/a1 https://t.co/b2', {
      entities: {
        urls: [{ url: 'https://t.co/a1', expanded_url: 'https://example.org/tides?day=2&all' }],
        media: [{ url: 'https://t.co/b2' }],
      },
    }),
    tweet(120, '09:00:00', 'And the ferry\nis late, @Ferry_Line', {
      in_reply_to_status_id_str: '1626922779105759119',
      entities: { user_mentions: [{ screen_name: 'ferry_line' }] },
    }),
    tweet(119, '09:00:00', 'Good morning'),
    tweet(300, '13:00:00', 'RT @pier_weather: Fog until about t…'),
    tweet(301, '13:01:00', 'https://t.co/c3', { extended_entities: { media: [{ url: 'https://t.co/c3' }] } }),
  ];
  const files = {
    'tweets.js': `window.YTD.tweets.part0 = ${JSON.stringify(tweets, null, 2)}`,
    'account.js': 'window.YTD.account.part0 = [ { "account" : { "username" : "Amara_Sings", "accountId" : "17" } } ]',
  };

  it('is read oldest first, with dates, links and threads', async () => {
    expect(await read(files)).toEqual({
      found: [
        ['amara_sings', '2023-02-18T09:00:00.000Z', 'Good morning'],
        ['amara_sings', '2023-02-18T09:00:00.000Z', 'And the ferry\nis late, @Ferry_Line@twitter.com', '1626922779105759119'],
        ['amara_sings', '2023-02-18T12:33:11.000Z', 'Low tide & fog: https://example.org/tides?day=2&all'],
      ],
      leftOut: [1, 1],
    });
  });

  it('can have several parts, and be imported under another handle', async () => {
    const part = `window.YTD.tweets.part1 = ${JSON.stringify([tweet(400, '14:00:00', 'Good night')])}`;
    const { found } = await read({ ...files, 'tweets-part1.js': part }, 'amara');
    expect(found).toHaveLength(4);
    expect(found.at(-1)).toEqual(['amara', '2023-02-18T14:00:00.000Z', 'Good night']);
  });

  it.each<[string, Readonly<Record<string, string>>, RegExp]>([
    [
      'its author is unknown',
      { 'tweets.js': files['tweets.js'] },
      /tweets.js: does not identify the author of its posts: put account.js next to it, or pass --author HANDLE/,
    ],
    [
      'it has no posts',
      { 'like.js': 'window.YTD.like.part0 = [ { "like" : { "tweetId" : "1" } } ]' },
      /like.js: has no posts: .* data\/tweets.js/,
    ],
    [
      'it is truncated',
      { ...files, 'tweets.js': files['tweets.js'].slice(0, 900) },
      /tweets.js:\d+: the JSON is damaged .* may be truncated/,
    ],
    [
      'two files were concatenated',
      { ...files, 'tweets.js': `${files['tweets.js']}\n${files['tweets.js']}` },
      /the JSON is damaged .* concatenated from several/,
    ],
  ])('is rejected with a hint if %s', async (_, wrong, message) => {
    await expect(read(wrong)).rejects.toThrow(message);
  });
});

describe('a Mastodon outbox', () => {
  const everybody = 'https://www.w3.org/ns/activitystreams#Public';
  const actor = 'https://town.example/users/greta_knits';
  const note = (id: number, content: string, more: object = {}) => ({
    type: 'Create',
    actor,
    object: {
      type: 'Note',
      id: `${actor}/statuses/${id}`,
      published: `2024-05-0${id}T08:00:00Z`,
      to: [everybody],
      cc: [],
      content,
      ...more,
    },
  });
  const outbox = (...orderedItems: object[]) => ({
    '@context': ['https://www.w3.org/ns/activitystreams', { sensitive: 'as:sensitive' }],
    id: 'outbox.json',
    type: 'OrderedCollection',
    totalItems: orderedItems.length,
    orderedItems,
  });

  it('is converted to plain text posts, without direct messages', async () => {
    const link =
      '<a href="https://wool.example/a/b"><span class="invisible">https://</span><span class="ellipsis">wool.example/a</span><span class="invisible">/b</span></a>';
    const mention = '<span class="h-card"><a href="https://far.example/@hiro" class="u-url mention">@<span>hiro</span></a></span>';
    const items = [
      note(2, `<p>${mention} two<br />lines</p><p>${link}</p>`, {
        inReplyTo: `${actor}/statuses/1`,
        to: [`${actor}/followers`],
        cc: [everybody],
      }),
      note(1, '<p>Wool &amp; tea</p>', { summary: 'knitting', sensitive: true, contentMap: { en: '' } }),
      note(3, '<p>for friends</p>', { to: [`${actor}/followers`] }),
      note(4, ''),
      note(5, '<p>for one</p>', { to: ['https://far.example/users/followers'] }),
      { type: 'Announce', actor, published: '2024-05-05T08:00:00Z', object: 'https://far.example/1' },
    ];
    expect(await read({ 'outbox.json': outbox(...items) })).toEqual({
      found: [
        ['greta_knits', '2024-05-01T08:00:00.000Z', 'Wool & tea', { contentWarning: 'knitting', sensitive: true, language: 'en' }],
        [
          'greta_knits',
          '2024-05-02T08:00:00.000Z',
          '@hiro@far.example two\nlines\n\nhttps://wool.example/a/b',
          `${actor}/statuses/1`,
          { visibility: 'unlisted' },
        ],
        ['greta_knits', '2024-05-03T08:00:00.000Z', 'for friends', { visibility: 'followers' }],
      ],
      leftOut: [1, 1, 1],
    });
  });

  it('takes the handle from actor.json if the actor’s URL has a numeric id', async () => {
    const files = { 'outbox.json': outbox({ ...note(1, '<p>hi</p>'), actor: 'https://town.example/ap/users/116' }) };
    expect((await read({ ...files, 'actor.json': { type: 'Person', preferredUsername: 'greta' } })).found).toEqual([
      ['greta', '2024-05-01T08:00:00.000Z', 'hi'],
    ]);
  });
});
