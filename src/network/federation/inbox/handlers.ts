import type { ActivityHandler } from './incoming.ts';

/** The handlers of each activity type, in the order in which they are tried. Other activities are acknowledged and dropped. */
export const activityHandlers: readonly (readonly [type: string, handler: ActivityHandler])[] = [
  // Accounts.
  // Relationships.
  // Votes come before direct messages, because they are addressed in the same way.
  // Posts.
  // Reactions and reports.
  // Quotes.
];
