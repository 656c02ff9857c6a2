import { expect, it } from 'vitest';
import type { DomainEvent } from '../../../src/events/event-types.ts';
import type { NonEmpty } from '../../../src/events/event-log.ts';
import type { PostId } from '../../../src/network/model/post-id.ts';
import type { UserId } from '../../../src/events/ids.ts';
import { assertReadable, indexedForOlder, indexCheckpointAfter, parseIndexCheckpoint } from '../../../src/events/lmdb/index-checkpoint.ts';
import { eventTypes } from '../../../src/network/events.ts';

const postId = '01928374-0000-7000-8000-000000000001' as PostId;
const posted: DomainEvent = { type: 'PostCreated', postId, text: 'a' };
const liked: DomainEvent = { type: 'PostLiked', postId, authorId: 'b' as UserId };
const suspended: DomainEvent = { type: 'AccountSuspended' };
const commits = (first: number, ...events: DomainEvent[]) =>
  events.map((event, index) => ({ commit: first + index, events: [event] as NonEmpty<DomainEvent> }));

it('where every version can read all events, the index tells older ones how far it goes', () => {
  const reach = indexCheckpointAfter(parseIndexCheckpoint(undefined, undefined), commits(1, posted, posted, posted), eventTypes, 3);
  expect([reach.indexed, indexedForOlder(reach)]).toEqual([3, 3]);
});

it('older versions always read the last commit that needs the newest generation of events', () => {
  let reach = indexCheckpointAfter(parseIndexCheckpoint(undefined, 5), commits(6, liked, posted), eventTypes, 7);
  expect([reach.indexed, indexedForOlder(reach)]).toEqual([7, 5]);
  reach = indexCheckpointAfter(reach, commits(8, posted, suspended, liked, posted), eventTypes, 11);
  expect([reach.indexed, indexedForOlder(reach)]).toEqual([11, 8]);
});

it('goes on after an older version has written', () => {
  const reach = indexCheckpointAfter(parseIndexCheckpoint(undefined, undefined), commits(1, liked), eventTypes, 1);
  expect(parseIndexCheckpoint(JSON.parse(JSON.stringify(reach)), 20)).toEqual({ indexed: 20, generation: 2, newest: 1 });
});

it('a version that knows no event of that generation refuses the log', () => {
  const reach = { indexed: 9, generation: 99, newest: 4 };
  expect(() => assertReadable(reach, 'log.mdb', eventTypes)).toThrow(
    'log.mdb has events that this version of Starling cannot read: use the newer version',
  );
  expect(() => assertReadable({ ...reach, generation: 3 }, 'log.mdb', eventTypes)).not.toThrow();
});
