import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { endlessPollTime } from '../../../src/network/model/values/poll.ts';
import { findOutsideData } from '../outside-data.ts';

export interface SampleSet {
  readonly origin: string;
  /** The JSON text of each sample, by `SERVER/NAME`. */
  readonly texts: ReadonlyMap<string, string>;
  /** What Starling must read from the samples that are actors. */
  readonly actors: Record<string, object>;
  /** The same for posts and messages, which are public unless stated. */
  readonly notes: Record<string, object>;
}

/**
 * Returns the documents in `activities` of STARLING_TEST_DATA, if there are any. They are anonymized test data of Lemmy, Bonfire and
 * Vernissage, whose licenses keep them out of the repository.
 */
export function outsideSamples(): SampleSet[] {
  const folder = findOutsideData('activities');
  if (folder === undefined) return [];
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).flatMap((file) => /^(.+)\.json$/.exec(file)?.[1] ?? []);
  const texts = new Map(names.map((name) => [name, readFileSync(join(folder, `${name}.json`), 'utf8')]));
  return [{ origin: 'STARLING_TEST_DATA', texts, actors, notes }];
}

const uri = expect.stringMatching(/^https?:\/\//);
const image = { source: uri };
const excerpt = expect.stringMatching(/^.+\n\n[^]+\n\nhttps?:\S+(\n\n#.+)?$/);
const startsWithMention = expect.stringMatching(/^@\w+@\w+\.example /);
const reply = { parentUri: uri, addressees: [uri] };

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
