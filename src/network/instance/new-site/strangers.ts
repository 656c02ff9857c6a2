import type { Context } from '../../model/context.ts';

/** Whether the caller is neither on the server's own machine nor the product's server. */
export const isStranger = ({ clientInfo, hasServerKey }: Context): boolean => !clientInfo.isLocal && !hasServerKey;

/** An operator sees the settings as they apply to strangers, so that opening the site is a change that they can save. */
export function seesClosedDefaults(context: Context): boolean {
  const { viewerId, services } = context;
  return isStranger(context) || (viewerId !== null && services.operators.named.includes(viewerId));
}
