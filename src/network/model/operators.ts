import type { UserId } from '../../events/ids.ts';
import { viewerOf, type GatewayContext } from '../../gateway/context.ts';
import { apiError } from '../../gateway/errors.ts';
import { serverMessage } from '../../i18n/server-message.ts';

/**
 * Returns the viewer's id if they are an operator.
 * @throws UNAUTHENTICATED
 * @throws FORBIDDEN
 */
export function requireOperator(context: GatewayContext): UserId {
  const viewerId = viewerOf(context);
  if (context.services.operators.named.includes(viewerId)) return viewerId;
  throw apiError('FORBIDDEN', serverMessage('error.operatorRequired'));
}
