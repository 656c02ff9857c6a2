// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { announcementFragment, type Announcement } from './live.generated.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type DismissAnnouncementInput = { readonly commandId?: string | null; readonly id: string };

export type EditAnnouncementInput = {
  readonly endsAt?: string | null;
  readonly id: string;
  readonly revision: number;
  readonly text: string;
};

export type PublishAnnouncementInput = {
  readonly commandId?: string | null;
  readonly endsAt?: string | null;
  readonly text: string;
};

export type RemoveAnnouncementInput = { readonly id: string };

export type EndedAnnouncementsQuery = { readonly moderation: { readonly endedAnnouncements: ReadonlyArray<Announcement> } };
export const endedAnnouncementsQuery = (
  "{moderation{endedAnnouncements{...Announcement}}}" + announcementFragment
) as Operation<EndedAnnouncementsQuery, Record<string, never>>;

export type PublishAnnouncementMutation = {
  readonly result: { readonly position: string | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const publishAnnouncementMutation = (
  "mutation($input:PublishAnnouncementInput!){result:publishAnnouncement(input:$input){position userErrors{...UserError}}}" + userErrorFragment
) as Operation<PublishAnnouncementMutation, { readonly input: PublishAnnouncementInput }>;

export type EditAnnouncementMutation = {
  readonly result: { readonly position: string | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const editAnnouncementMutation = (
  "mutation($input:EditAnnouncementInput!){result:editAnnouncement(input:$input){position userErrors{...UserError}}}" + userErrorFragment
) as Operation<EditAnnouncementMutation, { readonly input: EditAnnouncementInput }>;

export type RemoveAnnouncementMutation = {
  readonly result: { readonly position: string | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const removeAnnouncementMutation = (
  "mutation($input:RemoveAnnouncementInput!){result:removeAnnouncement(input:$input){position userErrors{...UserError}}}" + userErrorFragment
) as Operation<RemoveAnnouncementMutation, { readonly input: RemoveAnnouncementInput }>;

export type DismissAnnouncementMutation = {
  readonly result: { readonly position: string | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const dismissAnnouncementMutation = (
  "mutation($input:DismissAnnouncementInput!){result:dismissAnnouncement(input:$input){position userErrors{...UserError}}}" + userErrorFragment
) as Operation<DismissAnnouncementMutation, { readonly input: DismissAnnouncementInput }>;
