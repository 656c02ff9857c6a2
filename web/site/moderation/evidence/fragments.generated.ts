// Generated from fragments.graphql by `npm run generate`. Do not edit.
import type { Removal } from '../../content/removals/operations.generated.ts';

export type ChannelAccess = 'APPROVAL' | 'INVITATION' | 'OPEN';

export type Role = 'MODERATOR' | 'OPERATOR';

export type Evidence = {
  readonly postId: string;
  readonly isMessage: boolean;
  readonly isQuote: boolean;
  readonly url: string | null;
  readonly handle: string;
  readonly createdAt: string;
  readonly text: string;
  readonly contentWarning: string | null;
  readonly data: object | string | number | boolean | null;
  readonly deleted: boolean;
  readonly erased: boolean;
  readonly channel: { readonly id: string; readonly name: string; readonly access: ChannelAccess } | null;
  readonly removed: Removal | null;
  readonly pictures: ReadonlyArray<{
    readonly url: string;
    readonly description: string | null;
    readonly playback: { readonly url: string } | null;
  }>;
  readonly linkPreview: {
    readonly url: string;
    readonly title: string;
    readonly description: string;
    readonly siteName: string;
  } | null;
  readonly edits: ReadonlyArray<{
    readonly text: string;
    readonly contentWarning: string | null;
    readonly data: object | string | number | boolean | null;
    readonly createdAt: string;
  }>;
};
export const evidenceFragment = "fragment Evidence on Evidence{postId isMessage isQuote url handle createdAt text contentWarning data deleted erased channel{id name access}removed{...Removal}pictures{url description playback{url}}linkPreview{url title description siteName}edits{text contentWarning data createdAt}}";

export type ModeratedUser = {
  readonly id: string;
  readonly handle: string;
  readonly name: string;
  readonly createdAt: string;
  readonly invitedBy: string | null;
  readonly role: Role | null;
  readonly limited: boolean;
  readonly suspended: boolean;
  readonly deleted: boolean;
  readonly avatar: { readonly url: string } | null;
};
export const moderatedUserFragment = "fragment ModeratedUser on ModeratedPerson{id handle name createdAt invitedBy role limited suspended deleted avatar{url}}";

export type ReportedProfile = {
  readonly name: string;
  readonly bio: string;
  readonly fields: ReadonlyArray<{ readonly name: string; readonly value: string }>;
  readonly avatar: { readonly url: string } | null;
  readonly header: { readonly url: string } | null;
};
export const reportedProfileFragment = "fragment ReportedProfile on ReportedProfile{name bio fields{name value}avatar{url}header{url}}";
