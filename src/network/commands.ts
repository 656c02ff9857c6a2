import { account, refusalOf } from './identity/accounts/commands.ts';
import { waysIn } from './identity/accounts/ways-in.ts';
import { passkeys } from './identity/passkeys/commands.ts';
import { identities } from './identity/oidc/commands.ts';
import { joining } from './identity/registration/commands.ts';
import { blocks } from './graph/blocks/commands.ts';
import { wordMutes } from './graph/filters/commands.ts';
import { filters } from './graph/filters/filter-commands.ts';
import { followedTags } from './graph/followed-tags/commands.ts';
import { lists } from './feeds/lists/commands.ts';
import type { ListId } from './feeds/lists/events.ts';
import { privacy } from './identity/privacy/commands.ts';
import { heedingRates, rates } from './instance/rate-limits/commands.ts';
import { follows } from './graph/follows/commands.ts';
import { locks } from './graph/follow-requests/commands.ts';
import { posts } from './content/posts/commands.ts';
import { edits } from './content/edits/commands.ts';
import { polls } from './content/polls/commands.ts';
import { quotes } from './content/quotes/commands.ts';
import { threads } from './content/threads/commands.ts';
import { reactions } from './content/reactions/commands.ts';
import { moderation } from './moderation/cases/commands.ts';
import { messages } from './messaging/direct-messages/commands.ts';
import type { MessageId } from './messaging/direct-messages/events.ts';
import { reports } from './moderation/reports/commands.ts';
import type { ActorState } from '../actors/decider.ts';
import { deciderOf } from '../actors/decider.ts';
import type { PostId } from './model/post-id.ts';
import { pins } from './content/pins/commands.ts';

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

declare module '../platform/registered.ts' {
  interface Registered {
    command: NonNullable<ReturnType<Concern['commands'][number]['parse']>>;
    rejection: Concern['rejections'][number];
    made: { readonly postId?: PostId; readonly listId?: ListId; readonly filterId?: string; readonly messageId?: MessageId };
  }
}
