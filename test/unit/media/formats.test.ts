import { expect, test } from 'vitest';
import { readConfig } from '../../../src/config/config.ts';
import { decodeEnvelope, encodeEvent, generationOf } from '../../../src/events/codec.ts';
import type { PostId } from '../../../src/network/model/values/post-id.ts';
import { definitionOf } from '../../../src/actors/decider.ts';
import type { DomainEvent } from '../../../src/events/event-types.ts';
import { decider } from '../../../src/network/commands.ts';
import { eventTypes } from '../../../src/network/events.ts';

const postId = '01890a5d-ac96-774b-bcce-b302099a8057' as PostId;
const image = { id: 'ab'.repeat(16), width: 4, height: 3, animated: false, blurhash: '00TSUA' };
const post = (details: object) => ({ type: 'PostCreated', postId, text: '', details }) as const;
const command = (details: object) => ({ ...post(details), type: 'CreatePost' }) as const;
const parse = (details: object) => definitionOf(command(details), decider).parse(command(details));
const readBack = (event: DomainEvent) =>
  decodeEnvelope([1, 'user', 0, null, 0, null, [encodeEvent(event, eventTypes)]], 1, eventTypes).events[0];
const supported = [{ visibility: 'followers' }, { poll: { options: ['a', 'b'], endsAt: 1 } }, { answers: 'nobody' }];
const unsupported = [
  { visibility: 'circle' },
  { quote: { postId, authorId: 'u' } },
  { poll: { options: ['a'], endsAt: 1 } },
  { to: ['u'] },
];

test.each([{ media: [image] }, ...supported, ...unsupported])('a post with %j requires event generation 4', (details) => {
  expect(encodeEvent(post(details), eventTypes)).toEqual(['PostCreated', 3, postId, '', null, null, details]);
  expect(readBack(post(details))).toEqual(post(details));
  expect(generationOf(post(details), eventTypes)).toBe(4);
});

test('video and audio require event generation 5', () => {
  const media = [{ ...image, playback: { type: 'video', durationMs: 1_000, frameRate: 30 } }];
  expect(readBack(post({ media }))).toEqual(post({ media }));
  for (const type of ['PostCreated', 'PostEdited', 'MessageSent'])
    expect(generationOf({ type, media, details: { media } } as never, eventTypes)).toBe(5);
});

test('profile images require event generation 4, but a bio or an unlisted post does not', () => {
  const changed = { type: 'ProfileChanged', avatar: image, header: null } as const;
  expect(encodeEvent(changed, eventTypes)).toEqual(['ProfileChanged', 2, null, null, { avatar: image, header: null }]);
  expect(readBack(changed)).toEqual(changed);
  const events: DomainEvent[] = [changed, { type: 'ProfileChanged', bio: '' }, post({ visibility: 'unlisted' })];
  expect(events.map((event) => generationOf(event, eventTypes))).toEqual([4, 2, 2]);
});

test('actors reject unsupported or unknown post details instead of dropping them', () => {
  expect(parse({ media: [image] })).toEqual(command({ media: [image] }));
  const invalid = [
    { colour: 'red' },
    { media: [] },
    { media: [{ ...image, id: '..' }] },
    { media: Array.from({ length: 21 }, () => image) },
  ];
  expect([...supported, ...unsupported, ...invalid].filter(parse)).toEqual(supported);
});

test('a cluster gateway has no default media store, and configuration errors do not reveal the secret', () => {
  const cluster = { STARLING_LOG: 'jetstream', NATS_URL: 'nats://127.0.0.1', DATABASE_URL: 'postgresql://me@127.0.0.1/x' };
  const mediaOf = (STARLING_MEDIA?: string) => readConfig({}, { ...cluster, STARLING_MEDIA }).media;
  expect(mediaOf()).toBeUndefined();
  expect(mediaOf('/shared')).toEqual({ folder: '/shared' });
  expect(mediaOf('https://k:a%2Fb@s3.example/pictures/?region=north')).toEqual({
    url: 'https://s3.example/pictures',
    accessKeyId: 'k',
    secretAccessKey: 'a/b',
    region: 'north',
  });
  expect(() => mediaOf('https://k:hush/hush@s3.example/pictures')).toThrow(/^STARLING_MEDIA: (?!.*hush).*%2F/);
});
