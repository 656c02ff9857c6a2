import { limits } from '../../../config/limits.ts';
import { isVisible } from '../../../text/visible-text.ts';
import { isLongerThan } from '../../../text/text-length.ts';

/** The size in UTF-8 that a post can have on a site with this post length. */
export const postBytesFor = (length: number): number => Math.max(limits.postBytesMax, length * limits.postBytesPerGrapheme);

/** No site accepts a longer text from a user, so it is not worth parsing. */
export const longestPostText = postBytesFor(limits.postLengthSettingMax);

/** Returns undefined for a valid text. The cheap checks come first, so that a megabyte costs no more than a line. */
export function postTextRejection(text: string, lengthMax: number = limits.postGraphemesMax): 'post-empty' | 'post-too-long' | undefined {
  const bytesMax = postBytesFor(lengthMax);
  if (text.length > bytesMax) return 'post-too-long';
  if (!isVisible(text)) return 'post-empty';
  if (text.length <= lengthMax && text.length * 3 <= bytesMax) return undefined;
  if (Buffer.byteLength(text) > bytesMax || isLongerThan(text, lengthMax)) return 'post-too-long';
  return undefined;
}

/** Like `postTextRejection`, but more lenient: an imported post only had to meet the limits of the site where it was written. */
export function importedTextRejection(text: string): 'post-empty' | 'post-too-long' | undefined {
  // Commands are sent as JSON, where a control character takes six bytes.
  if (Buffer.byteLength(JSON.stringify(text).slice(1, -1)) > limits.historyPostBytesMax) return 'post-too-long';
  return isVisible(text) ? undefined : 'post-empty';
}
