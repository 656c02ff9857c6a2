import type { PostDetails } from '../../../content/posts/details.ts';
import { documentOf, type Document } from '../document.ts';
import { readWarning } from './note-text.ts';

export function readOptions(document: Document): Pick<PostDetails, 'contentWarning' | 'sensitive' | 'language'> {
  const contentWarning = readWarning(document);
  const [language = ''] = Object.keys(documentOf(document['contentMap']) ?? {});
  return {
    ...(contentWarning !== '' && { contentWarning, sensitive: true }),
    ...(document['sensitive'] === true && { sensitive: true }),
    ...(/^[a-z]{2,3}(?:-[A-Z][a-z]{3})?(?:-[A-Z]{2})?$/.test(language) && language !== 'und' && { language }),
  };
}
