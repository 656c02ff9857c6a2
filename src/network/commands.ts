import { account, refusalOf } from './accounts/commands.ts';
import { waysIn } from './accounts/ways-in.ts';
import { passkeys } from './passkeys/commands.ts';
import { identities } from './identities/commands.ts';
import { joining } from './joining/commands.ts';
import { blocks } from './blocks/commands.ts';
import { wordMutes } from './filters/commands.ts';
import { filters } from './filters/filter-commands.ts';
import { followedTags } from './followed-tags/commands.ts';
import { lists } from './lists/commands.ts';
import type { ListId } from './lists/events.ts';
import { privacy } from './privacy/commands.ts';
import { heedingRates, rates } from './rates/commands.ts';
import { follows } from './follows/commands.ts';
import { locks } from './locks/commands.ts';
import { posts } from './posts/commands.ts';
import { edits } from './edits/commands.ts';
import { polls } from './polls/commands.ts';
import { quotes } from './quotes/commands.ts';
import { threads } from './threads/commands.ts';
import { reactions } from './reactions/commands.ts';
import { moderation } from './moderation/commands.ts';
import { messages } from './messages/commands.ts';
import type { MessageId } from './messages/events.ts';
import { reports } from './reports/commands.ts';
import type { ActorState } from '../actors/decider.ts';
import { deciderOf } from '../actors/decider.ts';
import type { PostId } from './posts/events.ts';
import { pins } from './pins/commands.ts';

/** What users can do. */
const concerns = [
  // Snapshots keep sets in this order, so a new concern goes to the end.
  account,
  waysIn,
  passkeys,
  identities,
  follows,
  locks,
  posts,
  threads,
  blocks,
  wordMutes,
  filters,
  followedTags,
  lists,
  privacy,
  rates,
  reactions,
  reports,
  moderation,
  pins,
  edits,
  quotes,
  polls,
  messages,
  joining,
] as const;
type Concern = (typeof concerns)[number];

/** What a user's decisions depend on, and nothing else: no name, no text, no password hash. */
export type UserState = ActorState & AllOf<Concern['initial']>;
type AllOf<Union> = (Union extends unknown ? (each: Union) => void : never) extends (all: infer All) => void ? All : never;

export const decider = deciderOf<UserState>(concerns.map(heedingRates), refusalOf);

declare module '../registered.ts' {
  interface Registered {
    command: NonNullable<ReturnType<Concern['commands'][number]['parse']>>;
    rejection: Concern['rejections'][number];
    made: { readonly postId?: PostId; readonly listId?: ListId; readonly filterId?: string; readonly messageId?: MessageId };
  }
}
