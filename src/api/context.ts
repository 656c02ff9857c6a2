import { createContext, type ClientInfo } from '../gateway/context.ts';
import type { Session } from '../gateway/sessions/sessions.ts';
import type { Context, NetworkServices } from '../network/model/context.ts';

/** The context for calling use cases. Its loaders cache what they read, so create one for each request or streamed event. */
export function createNetworkContext(
  services: NetworkServices,
  session: Session | null,
  clientInfo: ClientInfo,
  hasServerKey = false,
): Context {
  // The gateway creates the loaders from `services.Loaders`, but does not know their type.
  return createContext(services, session, clientInfo, hasServerKey) as Context;
}
