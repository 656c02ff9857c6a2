import type { UserId } from '../../../events/ids.ts';
import { limits } from '../../../config/limits.ts';
import { live } from '../../model/live-schema.ts';
import type { Image } from '../../model/image.ts';
import type { ProfileField } from '../../model/user-row.ts';
import { readEventAt, type EvidenceServices } from './posts.ts';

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
  const versions = await sources.database.query<{ places: string[] }>({
    text: `select users.place || array(
        select max(change.place) from ${live}.profile_changes change
        where change.user_id = $1 and change.place < reports.place group by field order by 1) as places
      from ${live}.reports join ${live}.users on users.id = reports.user_id
      where reports.user_id = $1 and post_id is null and (reports.place < $3) is not false and (closed_place is null or closed_place >= $3)
      group by 1 order by min(reports.place) limit $2`,
    values: [user, count, place],
  });
  return Promise.all(versions.map(({ places }) => rebuildProfile(sources, places)));
}

/** `places` holds the log positions of the registration and of each field's last change, in ascending order. */
async function rebuildProfile(sources: EvidenceServices, places: readonly string[]): Promise<ReportedProfile> {
  let profile: ReportedProfile = { name: '', bio: '', fields: [], avatar: null, header: null };
  for (const event of await Promise.all(places.map((place) => readEventAt(sources, place)))) {
    if (event?.type === 'UserRegistered') profile.name = event.name;
    if (event?.type !== 'ProfileChanged') continue;
    const { name = profile.name, bio = profile.bio, fields = profile.fields, avatar = profile.avatar, header = profile.header } = event;
    profile = { name, bio, fields, avatar, header };
  }
  return profile;
}
