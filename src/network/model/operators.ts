import type { UserId } from '../../events/ids.ts';
import { viewerOf, type GatewayContext } from '../../gateway/context.ts';
import { apiError } from '../../gateway/errors.ts';
import { serverMessage } from '../../i18n/server-message.ts';

/**
 * Returns the viewer's id if they are an operator. A user token does not count, because a product hands it to a browser for its own features.
 * @throws UNAUTHENTICATED
 * @throws FORBIDDEN
 */
export function requireOperator(context: GatewayContext): UserId {
  const viewerId = viewerOf(context);
  if (!context.services.operators.named.includes(viewerId)) throw apiError('FORBIDDEN', serverMessage('error.operatorRequired'));
  if (context.session?.isDelegated && !context.hasServerKey)
    throw apiError('FORBIDDEN', 'A user token cannot administer the site. Log in to Starling, or use a server key with Starling-User.');
  return viewerId;
}
