import type { Config } from '../../config/config.ts';
import type { InternetFeature } from '../../config/internet-access.ts';
import type { GatewayServices } from '../../gateway/context.ts';
import type { LoadedExtension } from '../../network/extension/module/load.ts';
import type { GatewayPorts } from '../application.ts';
import type { ShutdownStack } from '../shutdown-stack.ts';
import { noInternet, systemInternet, type Internet } from '../../platform/http/internet.ts';

/** What the services of every area are built from. */
export interface Wiring {
  readonly engine: GatewayServices;
  readonly ports: GatewayPorts;
  readonly config: Config;
  /** Stops services in the reverse order of their start, so each one stops before those that it uses. */
  readonly stack: ShutdownStack;
  readonly extension: LoadedExtension | undefined;
}

export const internetFor = (feature: InternetFeature, { internetAccess }: Config): Internet =>
  internetAccess.includes(feature) ? systemInternet() : noInternet;
