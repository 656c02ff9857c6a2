import { getRegistrationMode } from '../../../network/identity/registration/service/mode.ts';
import type { Context } from '../../../network/model/context.ts';
import { recentCounts } from '../../../network/reporting/statistics/site-counts.ts';
import { readVersion } from '../../../platform/version.ts';

export type SiteInfo = Awaited<ReturnType<typeof readSiteInfo>>;
let version: string | undefined;

/** What the documents about this server say, each in its own way. */
export async function readSiteInfo(context: Context) {
  const { services, clientInfo } = context;
  const [about, way, counts, pushKey] = await Promise.all([
    services.about.read(),
    getRegistrationMode(context),
    recentCounts(services),
    services.webPush.publicKey(),
  ]);
  version ??= readVersion().version;
  const joining = { isOpen: way === 'OPEN' || way === 'APPROVAL', needsApproval: way === 'APPROVAL' };
  return { about, counts, pushKey, version, root: clientInfo.publicUrl, ...joining };
}
