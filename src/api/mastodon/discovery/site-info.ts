import { getRegistrationMode } from '../../../network/identity/registration/service/mode.ts';
import { imageUrlsOf } from '../../../network/instance/about/about.ts';
import { isShownAsMembersOnly } from '../../../network/instance/members-only/service.ts';
import type { Context } from '../../../network/model/context.ts';
import { getSiteCounts } from '../../../network/monitoring/statistics/site-counts.ts';
import { readVersion } from '../../../platform/version.ts';
import { getUploadLimits } from '../../../network/instance/media/service/upload-limits.ts';
import { mediaPerPost } from '../../../network/instance/media-per-post/setting.ts';
import { postLength } from '../../../network/content/post-length/setting.ts';

export type SiteInfo = Awaited<ReturnType<typeof readSiteInfo>>;
let version: string | undefined;

/** The data shared by the instance and NodeInfo documents. */
export async function readSiteInfo(context: Context) {
  const { services, clientInfo } = context;
  const [about, appearance, mode, counts, pushKey, uploadLimits] = await Promise.all([
    services.about.read(),
    services.about.appearance(),
    getRegistrationMode(context),
    getSiteCounts(services),
    services.webPush.publicKey(),
    getUploadLimits(context),
  ]);
  version ??= readVersion().version;
  const registration = { isOpen: mode === 'OPEN' || mode === 'APPROVAL', needsApproval: mode === 'APPROVAL' };
  const { iconUrl, coverUrl } = imageUrlsOf(appearance, clientInfo.publicUrl);
  return {
    about,
    iconUrl,
    thumbnailUrl: coverUrl ?? iconUrl ?? `${clientInfo.publicUrl}/preview.png`,
    postLength: services.settings.current(postLength),
    mediaPerPost: services.settings.current(mediaPerPost),
    counts,
    pushKey,
    uploadLimits,
    version,
    root: clientInfo.publicUrl,
    isMembersOnly: isShownAsMembersOnly(context),
    hasAllowList: services.federation?.domains.isAllowList ?? false,
    ...registration,
  };
}
