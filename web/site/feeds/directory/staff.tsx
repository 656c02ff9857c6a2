import { useEffect, useState } from 'preact/hooks';
import { execute } from '../../../base/api.ts';
import { isMembersOnly } from '../../../base/site.ts';
import { t } from '../../../base/texts.ts';
import { UserRow } from '../../graph/relationships/user-row.tsx';
import { RoleBadge } from '../../identity/roles/badge.tsx';
import { storeUser } from '../../model/users.ts';
import { viewer } from '../../model/viewer.ts';
import { staffQuery, type StaffQuery } from './operations.generated.ts';
import './directory.css';

/** A section of the About page, which is useful without it if the request fails. */
export function StaffSection() {
  const [staff, setStaff] = useState<StaffQuery['staff']>([]);
  const isAllowed = Boolean(viewer.value) || !isMembersOnly.value;
  useEffect(() => {
    if (isAllowed)
      execute(staffQuery).then(
        (result) => setStaff(result.staff.map((user) => storeUser(user))),
        () => undefined,
      );
  }, [isAllowed]);
  if (!isAllowed || staff.length === 0) return null;
  return (
    <section class="staff-list">
      <h2>{t('moderation.staff')}</h2>
      {staff.map(({ handle, staffRole }) => (
        <UserRow key={handle} handle={handle} note={staffRole && <RoleBadge of={staffRole} />} />
      ))}
    </section>
  );
}
