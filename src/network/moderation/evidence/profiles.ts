import type { UserId } from '../../../events/ids.ts';
import { limits } from '../../../config/limits.ts';
import { live } from '../../model/sql/live-schema.ts';
import { isErasedImage, type Image } from '../../model/values/image.ts';
import type { ProfileField } from '../../model/rows/user-row.ts';
import type { RecordEntry } from '../record/entry.ts';
import { isContestable } from '../../visibility/decisions-sql.ts';
import { subjectsOfDecision } from '../../visibility/holds-sql.ts';
import { readEventAt, type EvidenceServices } from '../../model/read-event.ts';

export interface ReportedProfile {
  name: string;
  bio: string;
  fields: readonly ProfileField[];
  avatar: Image | null;
  header: Image | null;
}

/** The distinct versions of a profile that open reports refer to, oldest first. With `place`, it uses the reports that were open then. */
export async function readReportedProfiles(
  sources: EvidenceServices,
  user: UserId,
  count: number = limits.pageSizeDefault,
  place: string | null = null,
): Promise<ReportedProfile[]> {
  const moments = `select place from ${live}.reports
    where user_id = $1 and post_id is null and (place < $3) is not false and (closed_place is null or closed_place >= $3)`;
  return readProfiles(sources, 'reported-profiles', moments, [user, count, place]);
}

/** The versions of a profile that the entry of a decision is about, oldest first. There are none once its hold has ended. */
export function readDecidedProfiles(
  sources: EvidenceServices,
  { id, userId }: Pick<RecordEntry, 'id' | 'userId'>,
  now: number,
): Promise<ReportedProfile[]> {
  const moments = `select subject.place from ${live}.mod_record entry, lateral (${subjectsOfDecision}) subject
    where entry.place = $3 and subject.post_id is null and ${isContestable('$4::float8')}`;
  return readProfiles(sources, 'decided-profiles', moments, [userId, limits.pageSizeDefault, id, now]);
}

/** `moments` is a query for log positions. `values` begin with the user and the maximum number of versions. */
export async function readProfiles(
  sources: EvidenceServices,
  name: string,
  moments: string,
  values: readonly unknown[],
): Promise<ReportedProfile[]> {
  const versions = await sources.database.query<{ places: string[] }>({
    name,
    text: `select array(select place from ${live}.users where id = $1) || array(
        select max(change.place) from ${live}.profile_changes change
        where change.user_id = $1 and change.place < moment.place group by field order by 1) as places
      from (${moments}) moment
      group by 1 order by min(moment.place) limit $2`,
    values,
  });
  return Promise.all(versions.map(({ places }) => rebuildProfile(sources, places)));
}

/** `places` holds the log positions of a user's registration and of each field's last change, in ascending order. */
async function rebuildProfile(sources: EvidenceServices, places: readonly string[]): Promise<ReportedProfile> {
  let profile: ReportedProfile = { name: '', bio: '', fields: [], avatar: null, header: null };
  for (const event of await Promise.all(places.map((place) => readEventAt(sources, place)))) {
    if (event?.type === 'UserRegistered') profile.name = event.name;
    if (event?.type !== 'ProfileChanged') continue;
    const { name = profile.name, bio = profile.bio, fields = profile.fields, avatar = profile.avatar, header = profile.header } = event;
    profile = { name, bio, fields, avatar, header };
  }
  // An earlier release held no profiles for appeals, and may have erased them.
  const unlessErased = (image: Image | null) => (image && !isErasedImage(image) ? image : null);
  return { ...profile, avatar: unlessErased(profile.avatar), header: unlessErased(profile.header) };
}
