import { fileURLToPath } from 'node:url';
import { guardFields } from '../api/access/fields.ts';
import { guardScopes } from '../api/access/scopes.ts';
import { loadNetworkApi } from '../api/graphql/api.ts';
import { operationHooks } from '../api/graphql/operation-hooks.ts';
import { streamingSocket } from '../api/mastodon/streaming/socket.ts';
import { networkRoutes } from '../api/routes.ts';
import { noSiblings } from '../gateway/siblings.ts';
import type { LoadedExtension } from '../network/extension/module/load.ts';
import { noteFederationOff } from '../network/federation/delivery/outbox/checkpoint.ts';
import { isRevoked } from '../network/identity/accounts/ended-sessions.ts';
import { applyOperatorChanges } from '../network/identity/accounts/issuers.ts';
import { describeRefusedOperators, describeRefusedSuggestions } from '../network/identity/external-users/operators.ts';
import { actAs } from '../network/identity/external-users/service/sessions.ts';
import { loadGatewayJobs } from '../network/jobs.ts';
import type { JobServices } from '../network/model/jobs/job.ts';
import type { ApiModule, StartedApi } from './application.ts';
import { startContent } from './services/content.ts';
import { openExtension } from './services/extension.ts';
import { startFeeds } from './services/feeds.ts';
import { createGraph } from './services/graph.ts';
import { createIdentity } from './services/identity.ts';
import { startInstance } from './services/instance.ts';
import { startIntegration } from './services/integration.ts';
import { startMessaging } from './services/messaging.ts';
import { startModel } from './services/model.ts';
import { createModeration } from './services/moderation.ts';
import { startMonitoring } from './services/monitoring.ts';
import type { Wiring } from './services/wiring.ts';
import { startJobs } from './start-jobs.ts';
import { addRemoteMedia } from './services/remote-media.ts';

/** The build output of the web client. */
const site = fileURLToPath(new URL('../../dist/web', import.meta.url));

export async function loadNetworkApiModule(extension?: LoadedExtension): Promise<ApiModule> {
  const api = await loadNetworkApi(extension);
  return {
    api,
    isSessionEnded: isRevoked,
    start: async (engine, ports, config, stack) => ({
      ...(await start({ engine, ports, config, stack, extension })),
      api: guardFields(guardScopes(api), config.backendOnly),
    }),
  };
}

async function start(wiring: Wiring): Promise<StartedApi> {
  const { engine, ports, config, stack } = wiring;
  const services = await startServices(wiring);
  if ((engine.siblings ?? noSiblings).isFirst) {
    await applyOperatorChanges(services);
    // An unavailable log is reported separately.
    const warnings = Promise.all([
      describeRefusedOperators(ports.log, config.operators),
      describeRefusedSuggestions(ports.log, config.suggested),
    ]);
    for (const warning of (await warnings.catch(() => [])).flat()) ports.logger.warn({}, warning);
  }
  await startJobs(await loadGatewayJobs(services, config), ports, stack);
  return {
    services,
    routes: networkRoutes(services, site, config.mediaUrl),
    ...(!config.backendOnly && { socketRoute: streamingSocket(services) }),
    async ready() {
      const { ready, details } = await ports.ready();
      if (services.liveFeed.stoppedBy === null) return { ready, details: { ...details, liveFeed: 'running' } };
      const problems = [...(details.problems ?? []), 'the event log is damaged, so subscriptions receive no events'];
      return { ready: false, details: { ...details, problems, liveFeed: 'stopped' } };
    },
  };
}

/** Each area of `src/network` constructs its services in the file of the same name in `services`. */
async function startServices(wiring: Wiring): Promise<JobServices> {
  const model = await startModel(wiring);
  const base = { ...model, ...(await startInstance(wiring, model)), ...createGraph(wiring), ...startMonitoring(wiring) };
  const services: JobServices = {
    ...wiring.engine,
    ...base,
    ...createIdentity(wiring, base),
    ...(await startContent(wiring, base)),
    ...startMessaging(wiring),
    ...createModeration(wiring),
    ...startFeeds(wiring, base),
    ...startIntegration(wiring, base),
    ...(await openExtension(wiring, base)),
    operationHooks,
    actAs: (externalId) => actAs(services, externalId),
  };
  // Federation and the use cases call each other, so it joins the finished services.
  if (wiring.config.federation) await (await import('./services/federation.ts')).addFederation(wiring, services);
  else await noteFederationOff(wiring.ports.database);
  await addRemoteMedia(wiring, services);
  return services;
}
