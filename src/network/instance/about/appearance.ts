import { badUserInput } from '../../../gateway/errors.ts';
import { rethrowAsApiError } from '../../model/settings/append-failure.ts';
import type { Context } from '../../model/context.ts';
import type { Image } from '../../model/values/image.ts';
import { requireOperator } from '../../model/operators.ts';
import { fail, type Result } from '../../model/result.ts';
import { claimImage } from '../media/service/claim.ts';
import { isColor } from './accent.ts';
import { accentSetting, coverSetting, logoSetting } from './settings.ts';

/** Null removes the image. */
export async function setSiteImage(context: Context, purpose: 'logo' | 'cover', mediaId: string | null): Promise<Result> {
  requireOperator(context);
  const image = mediaId === null ? null : await claimImage(context, purpose, { id: mediaId, description: null, focus: null });
  if (image === undefined) return fail('media-not-found', 'mediaId');
  const { commit } = await storeImage(context, purpose, image).catch(rethrowAsApiError);
  return { ok: true, position: { logId: context.services.logId, commit, index: 0 } };
}

function storeImage({ services: { systemStreams } }: Context, purpose: 'logo' | 'cover', image: Image | null) {
  return purpose === 'logo'
    ? logoSetting.change(systemStreams, () => [{ type: 'SiteLogoChanged', logo: image }])
    : coverSetting.change(systemStreams, () => [{ type: 'SiteCoverChanged', cover: image }]);
}

/**
 * Null restores the default color.
 * @throws FORBIDDEN, BAD_USER_INPUT
 */
export async function setAccentColor(context: Context, input: string | null): Promise<Result> {
  requireOperator(context);
  const color = input?.toLowerCase() ?? null;
  if (color !== null && !isColor(color)) throw badUserInput('"color" must be "#" and six hexadecimal digits, such as "#0b666b".');
  await accentSetting
    .change(context.services.systemStreams, (current) => (current === color ? [] : [{ type: 'SiteAccentChanged', color }]))
    .catch(rethrowAsApiError);
  return { ok: true };
}
