import DataLoader from 'dataloader';
import type { UserId } from '../../../../events/ids.ts';
import { fullAddress } from '../../../../text/addresses.ts';
import { findLocalOnly } from '../../../identity/privacy/queries.ts';
import type { Context } from '../../../model/context.ts';
import { remoteAddressOf, type UserRow } from '../../../model/rows/user-row.ts';
import { isSiteFederating } from '../../../instance/members-only/federating.ts';
import { findAddressName } from '../../server/address-names.ts';

/** Returns null if other servers cannot find the user. */
export async function findFediverseAddress({ services, loaders }: Context, user: UserRow): Promise<string | null> {
  if (user.remote) return remoteAddressOf(user);
  if (!isSiteFederating(services)) return null;
  const read = async (ids: readonly UserId[]): Promise<boolean[]> => {
    const found = await findLocalOnly(services.database, ids);
    return ids.map((each) => found.has(each));
  };
  const isLocalOnly = await loaders.once('local only', () => new DataLoader(read, { cache: false })).load(user.id);
  return isLocalOnly ? null : fullAddress(await findAddressName(services, user), new URL(services.publicUrl!).host);
}
