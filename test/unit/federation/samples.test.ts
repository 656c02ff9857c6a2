import { readFileSync, readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { decider } from '../../../src/network/commands.ts';
import { isPostDetails } from '../../../src/network/content/posts/details.ts';
import { documentOf, parseDocument, type Document } from '../../../src/network/federation/protocol/document.ts';
import { readActor } from '../../../src/network/federation/stores/actors/document.ts';
import { readAuthor, readNote } from '../../../src/network/federation/protocol/vocabulary/note.ts';
import { endlessPollTime } from '../../../src/network/model/values/poll.ts';
import { outsideSamples, type SampleSet } from '../../support/federation/outside-samples.ts';
import { readRecordings } from '../../support/federation/recordings.ts';

// test/samples/README.md says where the documents come from, and what is peculiar about them.

const now = Date.UTC(2026, 11, 1);
const folder = new URL('../../samples/activities/', import.meta.url);

const texts = new Map(
  readdirSync(folder).flatMap((file) =>
    Object.entries(JSON.parse(readFileSync(new URL(file, folder), 'utf8')) as object).map(
      ([name, document]) => [file.replace('.json', `/${name}`), JSON.stringify(document)] as const,
    ),
  ),
);

/** Returns the innermost object of an activity. */
function unwrap(text: string): Document {
  let document = parseDocument(Buffer.from(text))!;
  while (documentOf(document['object'])) document = documentOf(document['object'])!;
  return document;
}

const noteOf = (document: Document) =>
  readNote(document, { origin: 'https://starling.example', followersUri: `${readAuthor(document)}/followers`, now });

const markup = /<\/?[a-z]+[ />]|&(amp|quot|#39);/;

const [ines, oren] = ['https://mastodon.example/users/ines', 'https://pleroma.example/users/oren'];

const actors: SampleSet['actors'] = {
  'lemmy/group': {
    address: 'boats@lemmy.example',
    profile: {
      name: 'Wooden boats',
      avatar: { source: 'https://lemmy.example/pictrs/image/keel.webp' },
      header: { source: 'https://lemmy.example/pictrs/image/slipway.jpg' },
      bot: false,
    },
  },
  'lemmy/person': { actor: { followersUri: null }, profile: { name: 'bram', bio: 'Mostly sanding.' } },
  'mastodon/application': { address: 'mastodon.example@mastodon.example', profile: { name: 'mastodon.example', avatar: null, bot: true } },
  'mastodon/update-person': {
    actor: {
      shown: { locked: false, url: 'https://mastodon.example/@ines' },
      followersUri: `${ines}/followers`,
      featuredUri: `${ines}/collections/featured`,
    },
    profile: {
      name: 'Inês Calado',
      bio: 'I count waders.\n\nMud & patience.',
      header: null,
      fields: [
        { name: 'Patch', value: 'The north estuary' },
        { name: 'Counts', value: 'https://counts.example/ines' },
      ],
    },
  },
  'misskey/person': {
    address: 'kaede@misskey.example',
    actor: { shown: { locked: true } },
    profile: { name: 'kaede', bio: '干潟が好き', avatar: { source: 'https://misskey.example/files/webpublic-kaede' }, header: null },
  },
  'peertube/group': { profile: { avatar: { width: 600 }, header: { width: 1_280 } } },
  'pleroma/person': {
    actor: { shown: { emojis: [{ shortcode: 'anchor' }] } },
    profile: { name: 'Oren :anchor:', bio: "Harbour pilot\n\nI don't swim" },
  },
  'wordpress/group': { address: 'wordpress.example@wordpress.example', profile: { fields: [{ name: 'Blog' }] } },
  'wordpress/person': { address: 'hedda@wordpress.example', profile: { bio: 'Keeps the lamp.' } },
};

const notes: SampleSet['notes'] = {
  'lemmy/announce-create-page': { text: 'Which oil for larch?\n\nhttps://lemmy.example/post/40' },
  'lemmy/create-comment': { text: 'Raw linseed.', parentUri: 'https://lemmy.example/post/40' },
  'lemmy/update-page': {
    text: 'She floats\n\nAfter three winters.\n\nhttps://lemmy.example/post/41',
    details: {
      media: [{ source: 'https://lemmy.example/pictrs/image/launch.jpg' }],
      remote: { updatedAt: Date.parse('2026-03-14T11:25:00.118Z') },
    },
  },
  'mastodon/announce-followers-only': { audience: 'followers' },
  'mastodon/create-content-map': {
    text: '@oren@pleroma.example já está a recuperar.',
    details: { language: 'pt', contentWarning: 'Uma ave ferida', sensitive: true },
  },
  'mastodon/create-picture': {
    text: "It's back on the sandbank. #Curlew",
    details: {
      media: [{ width: 1_800, height: 1_200, description: 'A curlew at low tide', blurhash: '00Hx$$', focus: { x: 0.25, y: -0.5 } }],
    },
  },
  'mastodon/create-question': {
    question: { poll: { options: ['Friday', 'Saturday', 'Sunday'] }, votes: [2, 0, 5], voters: 7, isClosed: false },
  },
  'mastodon/create-reply': {
    audience: 'unlisted',
    text: '@oren@pleroma.example @tove@mastodon.example Bring boots :boot:',
    parentUri: 'https://pleroma.example/objects/tides',
    addressees: [oren, 'https://mastodon.example/users/tove'],
    details: { remote: { emojis: [{ shortcode: 'boot' }] } },
  },
  'mastodon/create-vote': { audience: 'direct', addressees: [oren], parentUri: 'https://pleroma.example/objects/poll' },
  'mastodon/note-direct': { audience: 'direct', addressees: [oren] },
  'misskey/note': { text: 'Fog again.\nNo ferry.', parentUri: undefined, quotedUri: undefined, quotePolicy: 'everybody' },
  'misskey/note-quote': { quotedUri: `${ines}/statuses/101` },
  'misskey/question-without-end': { question: { poll: { endsAt: endlessPollTime }, votes: [4, 9], isClosed: false } },
  'peertube/comment': { text: '@oren@pleroma.example Left-handed is next.', addressees: [oren] },
  'peertube/video': {
    authorUri: 'https://peertube.example/accounts/sunniva',
    text: 'Bowline & friends\n\nThree loops that hold.\n\nhttps://peertube.example/w/bowline\n\n#rope',
  },
  'pixelfed/create-picture': { text: 'Last light #pier', details: { media: [{ width: 1_080, height: 1_350 }] } },
  'pixelfed/create-reply': {
    text: 'Lovely colours!',
    addressees: [ines],
    details: { remote: { publishedAt: Date.parse('2026-03-14T13:10:00Z') } },
  },
  'pleroma/chat-message': { audience: 'direct', text: 'Running late.', addressees: [ines] },
  'pleroma/create-reply': { text: '@ines@mastodon.example Mine leak.', addressees: [ines], parentUri: `${ines}/statuses/103` },
  'pleroma/note-followers-only': { audience: 'followers' },
  'pleroma/question': { question: { poll: { endsAt: Date.parse('2026-03-15T09:02:11.198Z') }, votes: [6, 1], voters: 7, isClosed: true } },
  'pleroma/question-open': { question: { poll: { endsAt: Date.parse('2027-01-05T12:00:00Z'), multiple: true }, isClosed: false } },
  'wordpress/announce-update': {
    text: expect.stringMatching(/^Every step\n\nStep 1 [^]{500,}\n\nhttps:\/\/wordpress\.example\/\?p=311$/),
  },
  'wordpress/article': {
    text: 'Cleaning the lens\n\nIt takes two days …\n\nhttps://wordpress.example/cleaning-the-lens/\n\n#fresnel',
    quotePolicy: 'everybody',
    details: { media: [{ description: 'The lens' }, {}] },
  },
  'wordpress/comment': { text: 'Only vinegar.', parentUri: `${ines}/statuses/108` },
};

describe.each([{ origin: 'test/samples', texts, actors, notes }, ...outsideSamples()])('the documents in $origin', (set) => {
  const load = (name: string): Document => unwrap(set.texts.get(name)!);

  test.for(Object.keys(set.actors))('%s is an actor', (name) => {
    const document = load(name);
    const read = readActor(document, now);
    expect(read).toMatchObject(set.actors[name]!);
    expect(read!.actor).toMatchObject({
      shown: { uri: document['id'] },
      inbox: document['inbox'],
      sharedInbox: expect.stringMatching(/inbox$/),
      keys: [{}],
    });
    expect(JSON.stringify(read)).not.toMatch(markup);
  });

  test.for(Object.keys(set.notes))('%s is a post or a message', (name) => {
    const document = load(name);
    const read = noteOf(document);
    expect(read).toMatchObject({ audience: 'public', ...set.notes[name] });
    expect(read!.details.remote.uri).toBe(document['id']);
    expect(read!.details.contentWarning !== undefined).toBe(document['type'] === 'Note' && Boolean(document['summary']));
    expect(JSON.stringify(read)).not.toMatch(markup);
  });

  test('no other sample is mistaken for an actor or a post', () => {
    expect(new Set([...set.texts.keys()].filter((name) => readActor(load(name), now)))).toEqual(new Set(Object.keys(set.actors)));
    expect(new Set([...set.texts.keys()].filter((name) => noteOf(load(name))))).toEqual(new Set(Object.keys(set.notes)));
  });
});

test('the posts and actors in the recorded requests are read', () => {
  const documents = readRecordings().map(({ body }) => unwrap(body));
  const ofType = (...types: string[]) => documents.filter(({ type }) => types.includes(type as string));
  const [posts, people] = [ofType('Note', 'Article', 'Question').map(noteOf), ofType('Person').map((each) => readActor(each, now))];
  expect([posts.length, people.length]).not.toContain(0);
  expect([...posts, ...people]).not.toContain(undefined);
  // The author typed these characters, so they are text and not markup.
  expect(posts.map((post) => post!.text)).toContainEqual(expect.stringMatching(/^Hello <b> & "you"/));
  expect(JSON.stringify([posts, people]).match(/<\/?(p|a|span|br)\b/g)).toBeNull();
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
    'mastodon/create-reply',
    'lemmy/update-page',
  ];
  for (const document of names.flatMap((name) => [...damage(unwrap(texts.get(name)!))] as Document[])) {
    const [actor, note] = [readActor(document, now), noteOf(document)];
    const json = JSON.stringify([actor, note]);
    expect(json).not.toMatch(/\\u0000|\\ud800/);
    expect(!actor || storeActor.parse({ ...actor, handle: actor.address }), json).toBeTruthy();
    expect(!note || isPostDetails(note.details), json).toBe(true);
  }
});
