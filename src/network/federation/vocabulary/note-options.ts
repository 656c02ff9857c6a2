import { limits } from '../../../config/limits.ts';
import { isVisible } from '../../../text/visible-text.ts';
import type { PostDetails } from '../../content/posts/details.ts';
import { documentOf, type Document } from '../protocol/document.ts';
import { isShortPost } from './note-text.ts';
import { readHtml } from './text.ts';

export function readOptions(document: Document): Pick<PostDetails, 'contentWarning' | 'sensitive' | 'language'> {
  // An article's summary is an excerpt, not a warning.
  const contentWarning = isShortPost(document) ? readHtml(document['summary'], limits.postGraphemesMax) : '';
  const [language = ''] = Object.keys(documentOf(document['contentMap']) ?? {});
  return {
    ...(isVisible(contentWarning) && { contentWarning, sensitive: true }),
    ...(document['sensitive'] === true && { sensitive: true }),
    ...(/^[a-z]{2,3}(?:-[A-Z][a-z]{3})?(?:-[A-Z]{2})?$/.test(language) && language !== 'und' && { language }),
  };
}
