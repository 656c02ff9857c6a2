import { rethrowAsApiError } from '../../model/append-failure.ts';
import type { Context, NetworkServices } from '../../model/context.ts';
import type { Image } from '../../model/image.ts';
import { requireOperator } from '../../model/operators.ts';
import { fail, type Result } from '../../model/result.ts';
import { appendSystemEvent } from '../../model/system-stream.ts';
import { claimImage } from '../media/service/claim.ts';
import type { AboutSite } from './about.ts';
import { logoStream } from './events.ts';

/** Null if the site has no logo. */
export async function findLogoUrl(about: Pick<AboutSite, 'logoId'>, root: string): Promise<string | null> {
  const id = await about.logoId();
  return id && `${root}/logo/${id}`;
}

/** Null removes the logo. */
export async function setSiteLogo(context: Context, mediaId: string | null): Promise<Result> {
  requireOperator(context);
  const logo = mediaId === null ? null : await claimImage(context, 'logo', { id: mediaId, description: null, focus: null });
  if (logo === undefined) return fail('media-not-found', 'mediaId');
  return recordLogo(context.services, logo).catch(rethrowAsApiError);
}

async function recordLogo({ systemStreams, about }: NetworkServices, logo: Image | null): Promise<Result> {
  const head = await systemStreams.log.head(logoStream);
  const position = await appendSystemEvent(systemStreams, logoStream, head, { type: 'SiteLogoChanged', logo });
  await about.reloadLogoId();
  return position ? { ok: true, position } : fail('site-changed');
}
