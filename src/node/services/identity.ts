import { createProvider } from '../../network/identity/oidc/provider.ts';
import { createRegistrationModeStore } from '../../network/identity/registration/mode-store.ts';
import type { JobServices } from '../../network/model/jobs/job.ts';
import type { Wiring } from './wiring.ts';

export function createIdentity(
  { ports, config }: Wiring,
  { systemStreams, health }: Pick<JobServices, 'systemStreams' | 'health'>,
): Pick<JobServices, 'registrationMode' | 'provider'> {
  return {
    registrationMode: createRegistrationModeStore(systemStreams, ports.database),
    provider: config.oidc && createProvider(config.oidc, config.origins, ports.logger, health),
  };
}
