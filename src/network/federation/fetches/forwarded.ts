import { findObject } from '../objects/queries.ts';
import { documentOf, hasType, uriOf, type Document } from '../protocol/document.ts';
import type { FederatingServices } from '../server/services.ts';
import { syncPosts } from './tasks.ts';

/**
 * Handles an activity that someone other than its actor has passed on, as Mastodon does with replies. Nothing in it is trusted: at most, the post
 * that it names is fetched from its own server.
 */
export async function handleForwarded(services: FederatingServices, activity: Document): Promise<void> {
  const [uri, parentUri] = [uriOf(activity['object']), uriOf(documentOf(activity['object'])?.['inReplyTo'])];
  if (uri === undefined || !hasType(activity, 'Create', 'Update', 'Delete')) return;
  const isKnown = (await findObject(services, uri)) !== undefined;
  const isWanted = hasType(activity, 'Create') ? !isKnown && parentUri && (await findObject(services, parentUri)) : isKnown;
  if (isWanted) await syncPosts(services, [uri]);
}
