import type { ActivityHandler } from './incoming.ts';
import { handleActorDelete, handleActorUpdate } from '../actors/handlers.ts';
import { undoHandler } from '../ledger/reversible.ts';
import { follow, handleFollow } from '../relationships/followers.ts';

/** The handlers of each activity type, in the order in which they are tried. Other activities are acknowledged and dropped. */
export const activityHandlers: readonly (readonly [type: string, handler: ActivityHandler])[] = [
  // Accounts.
  ['Update', handleActorUpdate],
  ['Delete', handleActorDelete],
  // Relationships.
  ['Follow', handleFollow],
  ['Undo', undoHandler([follow])],
  // Votes come before direct messages, because they are addressed in the same way.
  // Posts.
  // Reactions and reports.
  // Quotes.
];
