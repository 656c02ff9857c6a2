import { expect, it } from 'vitest';
import type { DomainEvent } from '../../../src/events/event-types.ts';
import type { NonEmpty } from '../../../src/events/event-log.ts';
import type { PostId } from '../../../src/network/model/values/post-id.ts';
import type { UserId } from '../../../src/events/ids.ts';
import {
  assertReadable,
  legacyIndexedValue,
  indexCheckpointAfter,
  parseIndexCheckpoint,
} from '../../../src/events/lmdb/index-checkpoint.ts';
import { eventTypes } from '../../../src/network/events.ts';

const postId = '01928374-0000-7000-8000-000000000001' as PostId;
const posted: DomainEvent = { type: 'PostCreated', postId, text: 'a' };
const liked: DomainEvent = { type: 'PostLiked', postId, authorId: 'b' as UserId };
const suspended: DomainEvent = { type: 'AccountSuspended' };
const commits = (first: number, ...events: DomainEvent[]) =>
  events.map((event, index) => ({ commit: first + index, events: [event] as NonEmpty<DomainEvent> }));

it('gives older versions the full index checkpoint if they can read every event', () => {
  const checkpoint = indexCheckpointAfter(parseIndexCheckpoint(undefined, undefined), commits(1, posted, posted, posted), eventTypes, 3);
  expect([checkpoint.indexed, legacyIndexedValue(checkpoint)]).toEqual([3, 3]);
});

it('makes older versions scan the last commit that needs the newest event generation', () => {
  let checkpoint = indexCheckpointAfter(parseIndexCheckpoint(undefined, 5), commits(6, liked, posted), eventTypes, 7);
  expect([checkpoint.indexed, legacyIndexedValue(checkpoint)]).toEqual([7, 5]);
  checkpoint = indexCheckpointAfter(checkpoint, commits(8, posted, suspended, liked, posted), eventTypes, 11);
  expect([checkpoint.indexed, legacyIndexedValue(checkpoint)]).toEqual([11, 8]);
});

it('resumes from a checkpoint that an older version has advanced', () => {
  const checkpoint = indexCheckpointAfter(parseIndexCheckpoint(undefined, undefined), commits(1, liked), eventTypes, 1);
  expect(parseIndexCheckpoint(JSON.parse(JSON.stringify(checkpoint)), 20)).toEqual({ indexed: 20, generation: 2, newest: 1 });
});

it('rejects a log with an unknown event generation', () => {
  const checkpoint = { indexed: 9, generation: 99, newest: 4 };
  expect(() => assertReadable(checkpoint, 'log.mdb', eventTypes)).toThrow(
    'log.mdb has events that this version of Starling cannot read: use the newer version',
  );
  expect(() => assertReadable({ ...checkpoint, generation: 3 }, 'log.mdb', eventTypes)).not.toThrow();
});
