import { expect, it } from 'vitest';
import type { DomainEvent } from '../../../src/events/event-types.ts';
import type { NonEmpty } from '../../../src/events/event-log.ts';
import type { PostId } from '../../../src/network/model/values/post-id.ts';
import type { UserId } from '../../../src/events/ids.ts';
import { assertReadable, emptyCheckpoint, indexCheckpointAfter } from '../../../src/events/lmdb/index-checkpoint.ts';
import { eventTypes } from '../../../src/network/events.ts';

const postId = '01928374-0000-7000-8000-000000000001' as PostId;
const posted: DomainEvent = { type: 'PostCreated', postId, text: 'a' };
const liked: DomainEvent = { type: 'PostLiked', postId, authorId: 'b' as UserId };
const suspended: DomainEvent = { type: 'AccountSuspended' };
const commits = (...events: DomainEvent[]) => events.map((event) => ({ events: [event] as NonEmpty<DomainEvent> }));

it('records the highest event generation, and changes only if it must be written', () => {
  const checkpoint = indexCheckpointAfter(emptyCheckpoint, commits(posted, liked, posted), eventTypes, 3);
  expect(checkpoint).toEqual({ indexed: 3, generation: 2 });
  expect(indexCheckpointAfter(checkpoint, commits(liked, posted), eventTypes)).toBe(checkpoint);
  expect(indexCheckpointAfter(checkpoint, commits(suspended, liked), eventTypes)).toEqual({ indexed: 3, generation: 3 });
});

it('rejects a log with an unknown event generation', () => {
  const checkpoint = { indexed: 9, generation: 99 };
  expect(() => assertReadable(checkpoint, 'log.mdb', eventTypes)).toThrow(
    'log.mdb has events that this version of Starling cannot read: use the newer version',
  );
  expect(() => assertReadable({ ...checkpoint, generation: 3 }, 'log.mdb', eventTypes)).not.toThrow();
});
