import { rethrowAsApiError } from '../../model/settings/append-failure.ts';
import type { Context } from '../../model/context.ts';
import { smallCommunity } from './setting.ts';
import { requireOperator } from '../../model/operators.ts';

/** @throws UNAUTHENTICATED, FORBIDDEN */
export async function setSmallCommunity(context: Context, on: boolean): Promise<void> {
  requireOperator(context);
  await smallCommunity
    .change(context.services.systemStreams, (current) => (current === on ? [] : [{ type: 'SmallCommunitySet', on }]))
    .catch(rethrowAsApiError);
}
