import type { AnnouncementId, AnnouncementRemoved, AnnouncementSaved } from '../../../src/network/moderation/announcements/events.ts';
import type { Turn } from './choices.ts';

/** Announcements have no actor, so this returns an event that the staff could record next. */
export function nextAnnouncementEvent({ all, pick, oneIn, id, marker, state }: Turn): AnnouncementSaved | AnnouncementRemoved {
  const latest = new Map(all('AnnouncementSaved').map((saved) => [saved.announcementId, saved]));
  for (const { announcementId } of all('AnnouncementRemoved')) latest.delete(announcementId);
  const existing = oneIn(3) ? undefined : pick([...latest.values()]);
  const target = { announcementId: existing?.announcementId ?? (id() as AnnouncementId), by: state.userId };
  if (existing && oneIn(3)) return { type: 'AnnouncementRemoved', ...target };
  return { type: 'AnnouncementSaved', ...target, revision: (existing?.revision ?? 0) + 1, text: marker(), endsAt: null };
}
