import { limits } from '../../../config/limits.ts';
import { chargedTo, requireBudget } from '../stores/budgets/content.ts';
import { documentOf, hasType, hostOf, listOf, type Document } from '../protocol/document.ts';
import type { FederatingServices } from '../server/services.ts';
import type { Sender } from './authenticator.ts';

/**
 * Charges a verified activity to its sender's server, unless a local user follows the sender. Returns the services with which to handle it.
 * @throws RATE_LIMITED
 */
export async function chargeActivity(
  services: FederatingServices,
  sender: Sender,
  bytes: number,
  isRetraction: boolean,
): Promise<FederatingServices> {
  if (sender.known && (await services.federation.budgets.isFollowed(sender.known.userId))) return services;
  const host = hostOf(sender.uri);
  // A retraction is remembered too, but a flood of content must not keep it out.
  await requireBudget(services, host, 'CONTENT', Math.max(bytes, limits.budgetActivityBytesMin), { withReserve: isRetraction });
  return isRetraction ? services : chargedTo(services, host);
}

/** Whether an activity only takes something back or answers a request of ours. */
export function isRetractionOrAnswer(activity: Document, bytes: number): boolean {
  // With several types, it could reach the handler of another one.
  if (listOf(activity['type']).length !== 1) return false;
  const object = documentOf(activity['object']);
  if (hasType(activity, 'Undo')) return !hasType(object, 'Delete');
  if (!hasType(activity, 'Update')) return hasType(activity, 'Delete', 'Block', 'Reject', 'Accept');
  if (listOf(object?.['type']).length !== 1 || bytes > limits.inboxUnverifiedBytes) return false;
  return hasType(object, 'Tombstone') || (object?.['suspended'] === true && object['id'] === activity['actor']);
}
