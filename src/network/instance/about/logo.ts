import { rethrowAsApiError } from '../../model/append-failure.ts';
import type { Context } from '../../model/context.ts';
import { requireOperator } from '../../model/operators.ts';
import { fail, type Result } from '../../model/result.ts';
import { claimImage } from '../media/service/claim.ts';
import type { AboutSite } from './about.ts';
import { logoSetting } from './settings.ts';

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
  const { systemStreams, logId } = context.services;
  const { commit } = await logoSetting.change(systemStreams, () => [{ type: 'SiteLogoChanged', logo }]).catch(rethrowAsApiError);
  return { ok: true, position: { logId, commit, index: 0 } };
}
