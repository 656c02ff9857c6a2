// Generated from live.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';

export type Announcement = {
  readonly id: string;
  readonly text: string;
  readonly publishedAt: string;
  readonly endsAt: string | null;
  readonly revision: number;
  readonly viewerDismissed: boolean;
};
export const announcementFragment = "fragment Announcement on Announcement{id text publishedAt endsAt revision viewerDismissed}";

export type AnnouncementChangesSubscription = { readonly change: { readonly announcements: ReadonlyArray<Announcement> } };
export const announcementChangesSubscription = (
  "subscription{change:announcementChanges{announcements{...Announcement}}}" + announcementFragment
) as Operation<AnnouncementChangesSubscription, Record<string, never>>;

export type AnnouncementsQuery = { readonly announcements: ReadonlyArray<Announcement> };
export const announcementsQuery = (
  "query($atLeast:Position){announcements(atLeast:$atLeast){...Announcement}}" + announcementFragment
) as Operation<AnnouncementsQuery, { readonly atLeast?: string | null }>;
