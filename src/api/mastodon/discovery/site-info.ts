import { readVersion } from '../../../platform/version.ts';
import type { Context } from '../../../network/model/context.ts';
import { readWay } from '../../../network/identity/registration/ways.ts';
import { recentCounts } from '../../../network/reporting/statistics/site-counts.ts';

export type SiteInfo = Awaited<ReturnType<typeof readSiteInfo>>;
let version: string | undefined;

/** What the documents about this server say, each in its own way. */
export async function readSiteInfo({ services, clientInfo }: Context) {
  const [about, way, counts, pushKey] = await Promise.all([
    services.about.read(),
    readWay(services.database),
    recentCounts(services),
    services.webPush.publicKey(),
  ]);
  version ??= readVersion().version;
  const joining = { isOpen: way === 'OPEN' || way === 'APPROVAL', needsApproval: way === 'APPROVAL' };
  return { about, counts, pushKey, version, root: clientInfo.publicUrl, ...joining };
}
