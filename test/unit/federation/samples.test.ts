import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { decider } from '../../../src/network/commands.ts';
import { isPostDetails } from '../../../src/network/content/posts/details.ts';
import { documentOf, parseDocument } from '../../../src/network/federation/protocol/document.ts';
import type { Document } from '../../../src/network/federation/protocol/document.ts';
import { readActor } from '../../../src/network/federation/vocabulary/actor.ts';
import { readAuthor, readNote } from '../../../src/network/federation/vocabulary/note.ts';
import { endlessPollTime } from '../../../src/network/model/poll.ts';

// Anonymized documents of seven kinds of server. Their licenses keep them out of the repository.

const folder = join(process.env['STARLING_TEST_DATA'] ?? '../shared/data', 'activities');
const now = Date.UTC(2026, 11, 1);

beforeEach(({ skip }) => skip(!existsSync(folder), 'the federation samples are not in STARLING_TEST_DATA'));

const listSamples = (): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' }).flatMap((file) => /^(.+)\.json$/.exec(file)?.[1] ?? []);

/** Returns the innermost object of a sample. */
function load(name: string): Document {
  let document = parseDocument(readFileSync(join(folder, `${name}.json`)))!;
  while (documentOf(document['object'])) document = documentOf(document['object'])!;
  return document;
}

const noteOf = (document: Document) =>
  readNote(document, { origin: 'https://starling.example', followersUri: `${readAuthor(document)}/followers`, now });

const uri = expect.stringMatching(/^https?:\/\//);
const image = { source: uri };
const excerpt = expect.stringMatching(/^.+\n\n[^]{1,500}\n\nhttps?:\S+(\n\n#.+)?$/);
const startsWithMention = expect.stringMatching(/^@\w+@\w+\.example /);
const reply = { parentUri: uri, addressees: [uri] };
const markup = /<\/?[a-z]+[ />]|&(amp|quot|#39);/;

const actors: Record<string, object> = {
  'lemmy/group': { profile: { avatar: image, header: image, bot: false } },
  'lemmy/person': { actor: { followersUri: null } },
  'mastodon/application': { address: 'host2.example@host2.example', profile: { name: 'host2.example', avatar: null, bot: true } },
  'mastodon/person': { actor: { shown: { locked: false }, followersUri: uri, featuredUri: uri }, profile: { avatar: image, header: null } },
  'mastodon/update-person': { profile: { fields: [{}, {}, {}, {}] } },
  'misskey/person': { address: 'user22@host33.example', actor: { shown: { locked: true } } },
  // PeerTube lists each image in several sizes.
  'peertube/group': { profile: { avatar: { width: 120 }, header: { width: 1_920 } } },
  'peertube/person': { profile: { avatar: { width: 120 } } },
  'pleroma/person': { actor: { shown: { emojis: [{ image }, { image }, { image }] } } },
  'wordpress/group': { address: 'host65.example@host65.example' },
  'wordpress/person': { profile: { fields: [{}, {}] } },
};

/** Public, unless stated. */
const notes: Record<string, object> = {
  'lemmy/announce-create-page': { text: expect.stringMatching(/^.+\n\nhttp:\S+$/) },
  'lemmy/create-comment': { parentUri: uri },
  'lemmy/update-page': { text: excerpt, details: { media: [image], remote: { updatedAt: expect.any(Number) } } },
  'mastodon/announce-followers-only': { audience: 'followers' },
  'mastodon/create-content-map': {
    text: startsWithMention,
    details: { language: 'en', contentWarning: expect.any(String), sensitive: true },
  },
  'mastodon/create-hashtag': { text: expect.stringMatching(/^@\S+ #\w+$/), addressees: [uri] },
  'mastodon/create-picture': { details: { media: [{ ...image, width: 2_200, height: 1_384, description: expect.any(String) }] } },
  'mastodon/create-question': { question: { votes: [0, 1, 0, 1], voters: 2 } },
  'mastodon/create-reply': { ...reply, audience: 'unlisted', text: startsWithMention },
  'mastodon/create-vote': { ...reply, audience: 'direct' },
  'mastodon/note-direct': { ...reply, audience: 'direct' },
  'mastodon/note-emoji': {
    audience: 'unlisted',
    addressees: [uri, uri],
    details: { remote: { emojis: [{ shortcode: 'emoji7', image }] } },
  },
  'misskey/note': { parentUri: undefined, quotedUri: undefined, quotePolicy: 'everybody' },
  'misskey/note-quote': { quotedUri: uri },
  'misskey/question-without-end': { question: { poll: { endsAt: endlessPollTime }, votes: [0, 1], isClosed: false } },
  'peertube/comment': reply,
  'peertube/video': { authorUri: expect.stringContaining('/accounts/'), text: excerpt },
  'pixelfed/create-picture': { details: { media: [{ ...image, width: 1_620 }] } },
  'pixelfed/create-reply': { ...reply, text: expect.stringMatching(/^[^@]+$/) },
  'pleroma/chat-message': { audience: 'direct', addressees: [uri] },
  'pleroma/create-reply': { ...reply, text: startsWithMention },
  'pleroma/note-followers-only': { audience: 'followers' },
  'pleroma/question': { question: { poll: { endsAt: Date.parse('2019-09-19T00:32:36.785Z') }, votes: [4, 0], isClosed: true } },
  'pleroma/question-more-votes': { question: { votes: [8, 3], voters: 11 } },
  'wordpress/announce': { text: excerpt },
  'wordpress/article': { text: excerpt, details: { media: [image, image, image, image] } },
  'wordpress/comment': { parentUri: uri },
};

test.for(Object.keys(actors))('%s is an actor', (name) => {
  const document = load(name);
  const read = readActor(document, now);
  expect(read).toMatchObject(actors[name]!);
  expect(read!.actor).toMatchObject({ shown: { uri: document['id'] }, inbox: document['inbox'], sharedInbox: uri, keys: [{}] });
  expect(JSON.stringify(read)).not.toMatch(markup);
});

test.for(Object.keys(notes))('%s is a post or a message', (name) => {
  const document = load(name);
  const read = noteOf(document);
  expect(read).toMatchObject({ audience: 'public', ...notes[name] });
  expect(read!.details.remote.uri).toBe(document['id']);
  expect(read!.details.contentWarning !== undefined).toBe(document['type'] === 'Note' && Boolean(document['summary']));
  expect(JSON.stringify(read)).not.toMatch(markup);
});

test('no other sample is mistaken for an actor or a post', () => {
  expect(new Set(listSamples().filter((name) => readActor(load(name), now)))).toEqual(new Set(Object.keys(actors)));
  expect(new Set(listSamples().filter((name) => noteOf(load(name))))).toEqual(new Set(Object.keys(notes)));
});

const oddValues = [null, true, -1.5, '', '\u0000\ud800', '&#0;&#xd800;', [], [null], [[]], {}, { type: {}, id: 1, url: [{}] }];

/** Yields copies in which one value, at most three levels deep, is replaced. */
function* damage(value: unknown, depth = 3): Iterable<unknown> {
  if (typeof value !== 'object' || value === null || depth === 0) return;
  const entries = Array.isArray(value) ? Object.entries(value.slice(0, 2)) : Object.entries(value).filter(([key]) => key !== '@context');
  for (const [key, inner] of entries)
    for (const odd of [...oddValues, ...damage(inner, depth - 1)])
      yield Object.assign(Array.isArray(value) ? [] : {}, value, { [key]: odd });
}

test('a damaged document is refused, or read as something that can be stored', () => {
  const storeActor = decider.definitions.get('StoreRemoteActor')!;
  const names = [
    'mastodon/update-person',
    'mastodon/create-picture',
    'mastodon/create-question',
    'mastodon/note-emoji',
    'lemmy/update-page',
  ];
  for (const document of names.flatMap((name) => [...damage(load(name))] as Document[])) {
    const [actor, note] = [readActor(document, now), noteOf(document)];
    const json = JSON.stringify([actor, note]);
    expect(json).not.toMatch(/\\u0000|\\ud800/);
    expect(!actor || storeActor.parse({ ...actor, handle: actor.address }), json).toBeTruthy();
    expect(!note || isPostDetails(note.details), json).toBe(true);
  }
});
