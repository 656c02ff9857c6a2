import { useEffect, useState } from 'preact/hooks';
import { execute } from '../../../base/api.ts';
import { announcementsQuery, type Announcement } from './live.generated.ts';
import { announcements } from './live.ts';

/** Timers overflow after 24 days, and stand still while a device sleeps. */
const delayMsMax = 60_000;

const endOf = ({ endsAt }: Announcement): number => (endsAt === null ? Infinity : Date.parse(endsAt));

/** Omits each announcement as soon as it ends, which the server does not report. */
export function useCurrentAnnouncements(): readonly Announcement[] | undefined {
  const [checks, setChecks] = useState(0);
  const current = announcements.value?.filter((each) => endOf(each) > Date.now());
  const nextEnd = Math.min(...(current ?? []).map(endOf));
  useEffect(() => {
    if (nextEnd === Infinity) return undefined;
    const timer = setTimeout(() => setChecks(checks + 1), Math.min(nextEnd - Date.now(), delayMsMax));
    return () => clearTimeout(timer);
  }, [nextEnd, checks]);
  return current;
}

/** Shows the viewer's own change even while the subscription is reconnecting. If this fails, the subscription delivers it later. */
export async function reloadAnnouncements({ position }: { readonly position?: string | null } = {}): Promise<void> {
  const result = await execute(announcementsQuery, { atLeast: position ?? null }).catch(() => undefined);
  if (result) announcements.value = result.announcements;
}
