import type { ActivityHandler } from './incoming.ts';
import { handleActorDelete, handleActorUpdate } from '../actors/handlers.ts';
import { undoHandler, reversibleHandler } from '../ledger/reversible.ts';
import { follow, handleFollow } from '../relationships/followers.ts';
import { handleVote } from '../polls/votes.ts';
import { handleDelete, handleNote } from '../posts/handlers.ts';
import { announce, handleAnnounce, like } from '../reactions/incoming.ts';
import { handleFlag } from '../reports/incoming.ts';

/** The handlers of each activity type, in the order in which they are tried. Other activities are acknowledged and dropped. */
export const activityHandlers: readonly (readonly [type: string, handler: ActivityHandler])[] = [
  ['Follow', handleFollow],
  ['Undo', undoHandler([follow, like, announce])],
  // A vote is addressed like a direct message, so it is tried first.
  ['Create', handleVote],
  ['Create', handleNote],
  ['Update', handleActorUpdate],
  ['Update', handleNote],
  ['Delete', handleActorDelete],
  ['Delete', handleDelete],
  ['Like', reversibleHandler(like)],
  ['EmojiReact', reversibleHandler(like)],
  ['Announce', handleAnnounce],
  ['Flag', handleFlag],
];
