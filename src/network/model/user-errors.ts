import type { Rejection } from '../../actors/decider.ts';
import { limits } from '../../config/limits.ts';
import { keywordLengthMax, keywordsMax } from '../reporting/trackers/matcher.ts';
import { messageRefusals } from '../messaging/direct-messages/commands.ts';
import { moderationRefusals } from '../moderation/cases/refusals.ts';

/** What the actors may refuse. A rejection without a sentence does not compile. */
const rejectionMessages = {
  'handle-taken': 'This handle is taken.',
  'last-way-in': 'This is your last way in. Add another one first.',
  'wrong-recovery-code': 'Handle or code are wrong, or the code was used.',
  'too-many-passkeys': 'You have too many passkeys. Remove one first.',
  'account-suspended': 'This account is suspended.',
  ...moderationRefusals,
  ...messageRefusals,
  'cannot-follow-self': 'Nobody can follow themselves.',
  'cannot-block-self': 'Nobody can block themselves.',
  'cannot-mute-self': 'Nobody can mute themselves.',
  'too-many-followed-tags': `You can follow at most ${limits.followedTagsMax} hashtags: unfollow another one first.`,
  'list-not-found': 'You have no such list.',
  'too-many-lists': `You can have at most ${limits.listsMax} lists: delete another one first.`,
  'too-many-list-members': `A list has at most ${limits.listMembersMax} people: take somebody out first.`,
  'member-not-followed': 'Only people whom you follow can be in your lists.',
  'filter-not-found': 'This filter does not exist.',
  'too-many-filters': `You can have at most ${limits.filtersMax} filters. Delete one first.`,
  'too-many-filter-keywords': `Your filters can have at most ${limits.filterKeywordsMax} keywords in total.`,
  'too-many-muted-words': `At most ${limits.mutedWordsMax} words can be muted: unmute another one first.`,
  'too-fast': 'This account has done too much within an hour. Try again later.',
  'user-not-found': 'There is no such user.',
  'post-not-found': 'There is no such post.',
  'not-the-author': 'Only its author can delete a post.',
  'too-many-edits': `A post can be edited ${limits.editsMax} times. Write a new one.`,
  'edited-meanwhile': 'This post is being edited elsewhere. Try again.',
  'not-quoted': 'This post quotes none of yours.',
  'already-voted': 'You have voted already.',
  'poll-ended': 'This poll has ended.',
  'post-empty': 'A post needs some text.',
  'not-your-thread': 'Only who began a thread can say who may answer.',
  'post-too-long': `A post has at most ${limits.postGraphemesMax} characters, and ${limits.postBytesMax} bytes.`,
  'cannot-pin-others': 'Only its author can pin a post.',
  'too-many-pins': `At most ${limits.pinsMax} posts can be pinned: unpin another one first.`,
  'command-id-reused': 'This command id was used for something else.',
} satisfies Record<Rejection, string>;

/** Every code of `userErrors`: rejections, and what the gateway refuses before it asks an actor. */
export const userErrorMessages = {
  ...rejectionMessages,
  blocked: 'One of the two blocks the other.',
  'post-closed': 'A post for followers cannot be reposted or quoted.',
  'answers-closed': 'Who began this thread has limited who may answer.',
  'cannot-edit-others': 'Only its author can edit a post.',
  'no-poll': 'This post has no poll.',
  'cannot-hide-answer': 'You can hide answers below your own posts, and show again those that you have hidden.',
  'handle-invalid': `A handle has 1 to ${limits.handleLengthMax} of the letters a to z, digits and underscores.`,
  'registration-closed': 'New accounts cannot be opened at the moment.',
  'invitation-needed': 'You need an invitation to join.',
  'invitation-invalid': 'This invitation has ended or is used up. Ask for a new one.',
  'reason-needed': 'New accounts need approval. Say why you would like to join.',
  'application-pending': 'Your request is waiting for approval. You can log in once it is approved.',
  'application-refused': 'Your request to join was declined.',
  'application-not-found': 'This request has ended, or somebody else has decided it.',
  'site-changed': 'Another operator has changed the site meanwhile. Look at it before you save again.',
  'password-too-short': `A password has at least ${limits.passwordLengthMin} characters.`,
  'login-expired': 'This log-in is too old, or was used already. Begin again.',
  'no-provider': 'The operator has configured no identity provider.',
  'provider-refused': 'The provider has not confirmed that it is you. Try again.',
  'identity-taken': 'This identity belongs to another account here. Unlink it there first.',
  'proof-needed': 'Confirm that it is you first, or log in again.',
  'wrong-credentials': 'Handle or password are wrong.',
  'conversation-not-found': 'You have no such conversation.',
  'media-not-found': 'You have no such picture, or it was not used for a day. Upload it again.',
  'filter-title-invalid': `The title of a filter must have 1 to ${limits.mutedWordLengthMax} characters.`,
  'filter-contexts-missing': 'Choose at least one place where the filter applies.',
  'word-invalid': `A muted word has a letter, digit or emoji, and at most ${limits.mutedWordLengthMax} characters.`,
  'tag-invalid': 'A hashtag has 1 to 100 letters, digits and underscores, and at least one letter.',
  'title-invalid': `The name of a list has 1 to ${limits.listTitleLengthMax} characters.`,
  'word-is-expression': 'Regular expressions and wildcards do not work here. Mute each word or phrase by itself.',
  'link-invalid': 'This link is used, too old or incomplete.',
  'no-mail': 'This site sends no mail. Its moderators can give you a link for a new password.',
  'track-invalid': `A tracker has 1 to ${keywordsMax} keywords, each with a letter or digit and at most ${keywordLengthMax} characters.`,
  'source-not-allowed': 'The operator has configured no such source.',
  'too-many-trackers': `At most ${limits.trackersPerUserMax} of your trackers can run: stop another one first.`,
  'tracker-not-found': 'You have no such tracker.',
} as const;

export type UserErrorCode = keyof typeof userErrorMessages;

export interface UserError {
  readonly code: UserErrorCode;
  /** Replaces the code's usual message. */
  readonly message?: string;
  readonly field: readonly string[] | null;
}

/** `field`: the path of the input that it is about. */
export function userError(code: UserErrorCode, ...field: string[]): UserError {
  // Whoever is signed in is asked for the password alone.
  const message = code === 'wrong-credentials' && field.length > 0 ? 'This password is wrong.' : userErrorMessages[code];
  return { code, message, field: field.length > 0 ? field : null };
}
