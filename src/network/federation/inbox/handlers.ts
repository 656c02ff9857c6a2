import type { ActivityHandler } from '../stores/actors/incoming.ts';
import { handleActorDelete, handleActorRestore } from '../stores/actors/handlers.ts';
import { undoHandler, reversibleHandler } from '../delivery/ledger/reversible.ts';
import { follow, handleFollow } from '../activities/relationships/followers.ts';
import { handleVote } from '../activities/posts/poll-votes.ts';
import { forTombstone, handleDelete, handleNote } from './post-handlers.ts';
import { announce, handleAnnounce, like } from '../activities/interactions/likes-and-reposts.ts';
import { handleFlag } from '../activities/reports/incoming.ts';
import { handleActorUpdate } from '../activities/profiles/updates.ts';
import { handlePinChange } from '../activities/profiles/pins.ts';
import { handleUndoDelete } from '../activities/fetches/restore.ts';
import { handleBan, handleGroupAnnounce } from '../activities/groups/handlers.ts';
import { block } from '../activities/relationships/blocks.ts';
import { handleFollowAnswer } from '../activities/relationships/following.ts';
import { handleMove } from '../activities/moves/incoming.ts';
import { handleAuthorizationDelete, handleQuoteAnswer, handleQuoteRequest } from '../activities/quotes/handlers.ts';
import { handleInteractionAnswer } from '../activities/interactions/answers.ts';
import { noteUnfollow } from '../activities/relationships/withdrawn-follows.ts';

export const reversibles = [follow, block, like, announce];

/** The handlers of each activity type, in the order in which they are tried. Other activities are acknowledged and dropped. */
export const activityHandlers: readonly (readonly [type: string, handler: ActivityHandler])[] = [
  ['Follow', handleFollow],
  ['QuoteRequest', handleQuoteRequest],
  ['Accept', handleQuoteAnswer],
  ['Reject', handleQuoteAnswer],
  ['Accept', handleInteractionAnswer],
  ['Reject', handleInteractionAnswer],
  ['Accept', handleFollowAnswer],
  ['Reject', handleFollowAnswer],
  ['Block', handleBan],
  ['Block', reversibleHandler(block)],
  ['Move', handleMove],
  ['Undo', handleBan],
  ['Undo', handleActorRestore],
  ['Undo', handleUndoDelete],
  ['Undo', noteUnfollow],
  ['Undo', undoHandler(reversibles)],
  // A vote is addressed like a direct message, so it is tried first.
  ['Create', handleVote],
  ['Create', handleNote],
  ['Update', forTombstone(handleActorDelete)],
  ['Update', forTombstone(handleDelete)],
  ['Update', handleActorUpdate],
  ['Update', handleNote],
  ['Delete', handleActorDelete],
  ['Delete', handleAuthorizationDelete],
  ['Delete', handleDelete],
  ['Like', reversibleHandler(like)],
  ['EmojiReact', reversibleHandler(like)],
  ['Announce', handleGroupAnnounce],
  ['Announce', handleAnnounce],
  ['Add', handlePinChange],
  ['Remove', handlePinChange],
  ['Flag', handleFlag],
];
