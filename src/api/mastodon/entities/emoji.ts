import { imageUrl } from '../../../network/instance/media/urls.ts';
import type { Context } from '../../../network/model/context.ts';
import type { RemoteOrigin } from '../../../network/model/values/remote.ts';

/** Only content from other servers has custom emoji. */
export function toEmojis(remote: RemoteOrigin | null | undefined, context: Context) {
  return (remote?.emojis ?? []).map(({ shortcode, image }) => ({
    shortcode,
    url: imageUrl(context, image, 'original'),
    static_url: imageUrl(context, image, 'small'),
    visible_in_picker: false,
  }));
}
