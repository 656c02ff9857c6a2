import type { UserId } from '../../events/ids.ts';
import { viewerOf } from '../../gateway/context.ts';
import type { GatewayContext } from '../../gateway/context.ts';
import { apiError } from '../../gateway/errors.ts';

/** The viewer, who is an operator by name. @throws UNAUTHENTICATED @throws FORBIDDEN */
export function admitOperator(context: GatewayContext): UserId {
  const viewerId = viewerOf(context);
  if (context.services.operators.named.includes(viewerId)) return viewerId;
  throw apiError('FORBIDDEN', 'Only operators do this. The setting --operators names them by their handles.');
}
