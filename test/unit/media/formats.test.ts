import { expect, test } from 'vitest';
import { formatOf, newestFormat } from '../../../src/actors/messages.ts';
import { readConfig } from '../../../src/config/config.ts';
import { decodeEnvelope, encodeEvent, generationOf } from '../../../src/events/codec.ts';
import type { PostId } from '../../../src/network/model/post-id.ts';
import { entryOf } from '../../../src/actors/decider.ts';
import type { DomainEvent } from '../../../src/events/event-types.ts';
import { decider } from '../../../src/network/commands.ts';
import { eventTypes } from '../../../src/network/events.ts';

const postId = '01890a5d-ac96-774b-bcce-b302099a8057' as PostId;
const picture = { id: 'ab'.repeat(16), width: 4, height: 3, animated: false, blurhash: '00TSUA' };
const post = (details: object) => ({ type: 'PostCreated', postId, text: '', details }) as const;
const command = (details: object) => ({ ...post(details), type: 'CreatePost' }) as const;
const parse = (details: object) => entryOf(command(details), decider).parse(command(details));
const readBack = (event: DomainEvent) =>
  decodeEnvelope([1, 'user', 0, null, 0, null, [encodeEvent(event, eventTypes)]], 1, eventTypes).events[0];
const built = [{ visibility: 'followers' }, { poll: { options: ['a', 'b'], endsAt: 1 } }, { answers: 'nobody' }];
const unbuilt = [{ visibility: 'circle' }, { quote: { postId, authorId: 'u' } }, { poll: { options: ['a'], endsAt: 1 } }, { to: ['u'] }];

test.each([{ media: [picture] }, ...built, ...unbuilt])('a post with %j is kept from older nodes', (details) => {
  expect(encodeEvent(post(details), eventTypes)).toEqual(['PostCreated', 3, postId, '', null, null, details]);
  expect(readBack(post(details))).toEqual(post(details));
  expect([generationOf(post(details), eventTypes), formatOf([{ command: command(details) }], decider)]).toEqual([4, 6]);
  expect(newestFormat(decider.formats)).toBeGreaterThanOrEqual(6);
});

test('so are faces, and nothing that older nodes know', () => {
  const changed = { type: 'ProfileChanged', avatar: picture, header: null } as const;
  expect(encodeEvent(changed, eventTypes)).toEqual(['ProfileChanged', 2, null, null, { avatar: picture, header: null }]);
  expect(readBack(changed)).toEqual(changed);
  const events: DomainEvent[] = [changed, { type: 'ProfileChanged', bio: '' }, post({ visibility: 'unlisted' })];
  expect(events.map((event) => generationOf(event, eventTypes))).toEqual([4, 2, 2]);
});

test('actors refuse what is not built or not known, instead of dropping it', () => {
  expect(parse({ media: [picture] })).toEqual(command({ media: [picture] }));
  const wrong = [
    { colour: 'red' },
    { media: [] },
    { media: [{ ...picture, id: '..' }] },
    { media: Array.from({ length: 5 }, () => picture) },
  ];
  expect([...built, ...unbuilt, ...wrong].filter(parse)).toEqual(built);
});

test('a gateway of a cluster keeps pictures only where it is told, and never repeats the secret', () => {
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
