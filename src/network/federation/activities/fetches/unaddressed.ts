import { activityMediaType, parseDocument, publicCollection, type Document } from '../../protocol/document.ts';
import type { FederatingServices } from '../../server/services.ts';
import { ignoreFetchFailure } from '../../delivery/tasks/task.ts';

/**
 * Discourse states no audience in some posts. Such a post counts as unlisted if its server also gives it to a request without a signature, and
 * the anonymous reader's version is then the one that is stored. Any other document is returned as it is.
 */
export async function withKnownAudience({ federation }: FederatingServices, document: Document): Promise<Document> {
  if (['to', 'cc', 'bto', 'bcc'].some((name) => name in document)) return document;
  const id = document['id'] as string;
  const options = { redirectsMax: 0, contentType: /^application\/(?:activity|ld)\+json/i, headers: () => ({ accept: activityMediaType }) };
  const response = await federation.client.get(id, options).catch(ignoreFetchFailure);
  const open = response && parseDocument(response.body);
  return open?.['id'] === id ? { cc: [publicCollection], ...open } : document;
}
