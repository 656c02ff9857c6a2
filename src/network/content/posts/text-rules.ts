import { limits } from '../../../config/limits.ts';
import { isVisible } from '../../../text/visible-text.ts';
import { isLongerThan } from '../../../text/text-length.ts';

/** Returns undefined for a valid text. The cheap checks come first, so that a megabyte costs no more than a line. */
export function postTextRejection(text: string): 'post-empty' | 'post-too-long' | undefined {
  if (text.length > limits.postBytesMax) return 'post-too-long';
  if (!isVisible(text)) return 'post-empty';
  if (text.length <= limits.postGraphemesMax && text.length * 3 <= limits.postBytesMax) return undefined;
  if (Buffer.byteLength(text) > limits.postBytesMax || isLongerThan(text, limits.postGraphemesMax)) return 'post-too-long';
  return undefined;
}

/** Like `postTextRejection`, but more lenient: an imported post only had to meet the limits of the site where it was written. */
export function importedTextRejection(text: string): 'post-empty' | 'post-too-long' | undefined {
  // Commands are sent as JSON, where a control character takes six bytes.
  if (Buffer.byteLength(JSON.stringify(text).slice(1, -1)) > limits.historyPostBytesMax) return 'post-too-long';
  return isVisible(text) ? undefined : 'post-empty';
}
