import { untracked } from '@preact/signals';
import { storedSignal } from '../../base/storage.ts';
import { cachedPost } from './posts.ts';
import { viewer } from './viewer.ts';
import type { WhoMayAnswer, PollInput, QuotePolicy } from './operations.generated.ts';

/** The reply control of a new post, or the participants removed from a reply. */
export interface Audience {
  readonly whoMayAnswer?: WhoMayAnswer | undefined;
  /** Undefined for the author's default. */
  readonly quotePolicy?: QuotePolicy | undefined;
  readonly without?: readonly string[] | undefined;
}

/** These apply only to the first post of a thread. */
export interface Extras {
  readonly quote?: string | undefined;
  readonly poll?: PollInput | undefined;
  /** An ISO time, or empty while the field is incomplete. */
  readonly scheduledAt?: string | undefined;
}

/** The channel of an unsent post. It replaces the visibility, and stays with the post even if its author leaves the channel. */
export interface DraftChannel {
  readonly id: string;
  readonly name: string;
  readonly isPrivate: boolean;
}

/** An unsent post or direct message. It is saved to `localStorage` on every keystroke. */
export interface Draft extends Audience, Extras {
  readonly text: string;
  /** The texts of the posts that follow in a thread. */
  readonly further?: readonly string[];
  readonly warning: string | null;
  /** The content warning that a reply inherited from its parent. A draft with nothing else is still empty. */
  readonly inheritedWarning?: string | null;
  readonly isUnlisted: boolean;
  readonly isForFollowers?: boolean | undefined;
  readonly channel?: DraftChannel | undefined;
  /** The id of the post being replied to. */
  readonly inReplyTo?: string | undefined;
  readonly pictures?: readonly Attachment[];
}

export interface Attachment {
  /** Identifies both the stored file and its upload. */
  readonly key: string;
  readonly description: string;
  /** Whether it is a video or audio file. */
  readonly isClip?: boolean;
}

export const emptyDraft: Draft = {
  quote: undefined,
  poll: undefined,
  scheduledAt: undefined,
  text: '',
  further: [],
  warning: null,
  isUnlisted: false,
  isForFollowers: undefined,
  channel: undefined,
  inReplyTo: undefined,
  pictures: [],
  whoMayAnswer: 'EVERYBODY',
  quotePolicy: undefined,
  without: [],
};

/** Each key starts with the id of the draft's author, because a handle can change. */
export const drafts = storedSignal<Readonly<Record<string, Draft>>>('drafts', {});

/** `draftKey` is, for example, the id of the parent post, the `commandId` of a rejected post, or "new". */
export function draftOf(draftKey: string): Draft {
  return drafts.value[keyOf(draftKey)] ?? newDraft(draftKey);
}

export const channelDraftKey = (id: string): string => `channel ${id}`;

/** How each reply starts. A parent can leave the cache while its reply form is open, and the form must then keep its audience. */
const newReplies = new Map<string, Draft>();

/** A reply starts with its parent's content warning and audience. */
function newDraft(draftKey: string): Draft {
  const parent = cachedPost(draftKey).value;
  if (!parent) return newReplies.get(keyOf(draftKey)) ?? emptyDraft;
  const { contentWarning: warning, visibility } = parent;
  const channel = parent.channel ? { ...parent.channel, isPrivate: parent.channel.access !== 'OPEN' } : undefined;
  const isForFollowers = visibility === 'FOLLOWERS' || channel?.isPrivate || undefined;
  const audience = { isUnlisted: visibility !== 'PUBLIC' && !isForFollowers, isForFollowers, channel };
  const reply = { ...emptyDraft, ...audience, inReplyTo: draftKey, warning, inheritedWarning: warning };
  newReplies.set(keyOf(draftKey), reply);
  return reply;
}

export function saveDraft(draftKey: string, draft: Partial<Draft>): void {
  const { [keyOf(draftKey)]: before = untracked(() => newDraft(draftKey)), ...others } = drafts.peek();
  const next = { ...before, ...draft };
  // Clearing the text must not widen the audience.
  const hasAudience =
    next.channel ||
    next.isForFollowers ||
    next.isUnlisted ||
    next.quotePolicy ||
    next.without?.length ||
    (next.whoMayAnswer ?? 'EVERYBODY') !== 'EVERYBODY';
  drafts.value =
    isDraftEmpty(next) && !hasAudience && !next.quote && !next.poll && next.scheduledAt === undefined && draft.text !== undefined
      ? others
      : { ...others, [keyOf(draftKey)]: next };
}

export function isDraftEmpty({ text, further = [], warning, inheritedWarning, pictures = [] }: Draft): boolean {
  return [text, ...further].join('').trim() === '' && (!warning || warning === inheritedWarning) && pictures.length === 0;
}

export function draftsOf(userId: string): Draft[] {
  return Object.entries(drafts.value).flatMap(([key, draft]) => (key.startsWith(`${userId} `) ? draft : []));
}

/** The keys of the viewer's drafts. */
export function draftKeys(): string[] {
  return Object.keys(drafts.peek()).flatMap((key) => (key.startsWith(keyOf('')) ? key.slice(keyOf('').length) : []));
}

function keyOf(draftKey: string): string {
  return `${viewer.peek()?.id} ${draftKey}`;
}
