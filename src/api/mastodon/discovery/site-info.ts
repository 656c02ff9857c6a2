import { getRegistrationMode } from '../../../network/identity/registration/service/mode.ts';
import { findLogoUrl } from '../../../network/instance/about/logo.ts';
import type { Context } from '../../../network/model/context.ts';
import { getSiteCounts } from '../../../network/reporting/statistics/site-counts.ts';
import { readVersion } from '../../../platform/version.ts';
import { getUploadLimits } from '../../../network/instance/media/service/upload-limits.ts';
import { postLength } from '../../../network/content/post-length/setting.ts';

export type SiteInfo = Awaited<ReturnType<typeof readSiteInfo>>;
let version: string | undefined;

/** The data shared by the instance and NodeInfo documents. */
export async function readSiteInfo(context: Context) {
  const { services, clientInfo } = context;
  const [about, logoUrl, mode, counts, pushKey, uploadLimits] = await Promise.all([
    services.about.read(),
    findLogoUrl(services.about, clientInfo.publicUrl),
    getRegistrationMode(context),
    getSiteCounts(services),
    services.webPush.publicKey(),
    getUploadLimits(context),
  ]);
  version ??= readVersion().version;
  const registration = { isOpen: mode === 'OPEN' || mode === 'APPROVAL', needsApproval: mode === 'APPROVAL' };
  return {
    about,
    logoUrl,
    postLength: services.settings.current(postLength),
    counts,
    pushKey,
    uploadLimits,
    version,
    root: clientInfo.publicUrl,
    isMembersOnly: services.membersOnly.isOn,
    hasAllowList: services.federation?.domains.isAllowList ?? false,
    ...registration,
  };
}
