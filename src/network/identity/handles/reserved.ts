import { nameIdOf, type UserId } from '../../../events/ids.ts';
import type { Handle } from '../../../platform/handle.ts';
import type { NetworkServices } from '../../model/context.ts';
import { findApplication } from '../registration/applications.ts';
import { findRole } from '../roles/roles.ts';
import { readNamedAccount, type NameState } from './queries.ts';

/** A node without a gateway does not know the operators. */
export type ReservationServices = Pick<NetworkServices, 'database' | 'clock' | 'random' | 'namespace'> &
  Partial<Pick<NetworkServices, 'operators'>>;

/** Whether the handle is an operator's key or is listed in `--operators`, or an applicant has asked for it. */
export async function isHandleReserved(services: ReservationServices, handle: Handle): Promise<boolean> {
  const application = await findApplication(services, handle);
  return (
    services.operators?.isReserved(nameIdOf(handle, services.namespace)) === true ||
    (application !== undefined && application.state !== 'refused')
  );
}

/** Whether the product can reuse a name without asking for a takeover. It knows nothing of the names that the site's own members have had. */
export async function isGivenUpInProduct(
  { database }: Pick<NetworkServices, 'database'>,
  owner: NonNullable<NameState['owner']>,
): Promise<boolean> {
  return owner.isDeleted || (!owner.isCurrent && (await readNamedAccount(database, owner.id))?.hasExternalId === true);
}

/** Staff whom the product does not manage. Only an operator can give their handles to someone else. */
export async function isSiteStaff(services: Pick<NetworkServices, 'database' | 'operators'>, userId: UserId): Promise<boolean> {
  return (await findRole(services, userId)) !== null && !(await readNamedAccount(services.database, userId))?.hasExternalId;
}
