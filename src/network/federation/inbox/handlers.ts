import type { ActivityHandler } from '../actors/incoming.ts';
import { handleActorDelete } from '../actors/handlers.ts';
import { undoHandler, reversibleHandler } from '../ledger/reversible.ts';
import { follow, handleFollow } from '../relationships/followers.ts';
import { handleVote } from '../polls/votes.ts';
import { forTombstone, handleDelete, handleNote } from './post-handlers.ts';
import { announce, handleAnnounce, like } from '../reactions/incoming.ts';
import { handleFlag } from '../reports/incoming.ts';
import { handleActorUpdate } from '../updates/actors.ts';
import { handlePinChange } from '../updates/pins.ts';
import { handleUndoDelete } from '../fetches/restore.ts';
import { handleBan, handleGroupAnnounce } from '../groups/handlers.ts';
import { block } from '../relationships/blocks.ts';
import { handleFollowAnswer } from '../relationships/following.ts';
import { handleMove } from '../moves/incoming.ts';
import { handleAuthorizationDelete, handleQuoteAnswer, handleQuoteRequest } from '../quotes/handlers.ts';
import { handleInteractionAnswer } from '../interactions/answers.ts';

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
  ['Undo', handleUndoDelete],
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
