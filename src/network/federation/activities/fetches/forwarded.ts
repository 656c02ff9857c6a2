import { findObject } from '../../stores/objects/queries.ts';
import { documentOf, hasType, uriOf, type Document } from '../../protocol/document.ts';
import type { FederatingServices } from '../../server/services.ts';
import { syncPosts } from './tasks.ts';
import { recheckAuthorization } from '../posts/quote-approvals.ts';
import { recheckPost, syncChangedPost } from './recheck.ts';

/**
 * Handles an activity that someone other than its actor has passed on, as Mastodon does with replies. Nothing in it is trusted: at most, the post
 * that it names is fetched from its own server.
 */
export async function handleForwarded(services: FederatingServices, activity: Document): Promise<void> {
  const [uri, parentUri] = [uriOf(activity['object']), uriOf(documentOf(activity['object'])?.['inReplyTo'])];
  if (uri === undefined || !hasType(activity, 'Create', 'Update', 'Delete')) return;
  const isKnown = (await findObject(services, uri)) !== undefined;
  if (hasType(activity, 'Delete') && !isKnown) return recheckAuthorization(services, uri);
  // The fetch of an edited reply may still be waiting.
  const isWanted = isKnown || (parentUri !== undefined && (await findObject(services, parentUri)) !== undefined);
  if (isWanted && !hasType(activity, 'Create')) await (isKnown ? syncChangedPost : recheckPost)(services, uri);
  else if (isWanted && !isKnown) await syncPosts(services, [uri]);
}
