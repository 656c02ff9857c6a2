import { fileURLToPath } from 'node:url';
import { operationHooks } from '../api/graphql/operation-hooks.ts';
import { loadNetworkApi } from '../api/graphql/api.ts';
import { streamingSocket } from '../api/mastodon/streaming/socket.ts';
import { networkRoutes } from '../api/routes.ts';
import type { Config } from '../config/config.ts';
import type { GatewayServices } from '../gateway/context.ts';
import { noSiblings } from '../gateway/siblings.ts';
import { subscribeActivity } from '../meters/activity-reports.ts';
import { eventsAffecting } from '../network/events.ts';
import { decider } from '../network/commands.ts';
import { ThreadWatchers } from '../network/content/threads/watchers.ts';
import type { LoadedExtension } from '../network/extension/module/load.ts';
import { createPostRule } from '../network/extension/rule/post-rule.ts';
import { openEventFeed } from '../network/event-feed.ts';
import { createReadMarkers } from '../network/feeds/notifications/read-markers.ts';
import { SearchIndexReader } from '../network/feeds/search/index-reader.ts';
import { PopularityCache } from '../network/feeds/search/popular.ts';
import { createTimelineReads } from '../network/feeds/timelines/reads.ts';
import { startTimelines } from '../network/feeds/timelines/start.ts';
import { startWebPush } from '../network/feeds/web-push/web-push.ts';
import { MutedWords } from '../network/graph/filters/muted-words.ts';
import { isRevoked } from '../network/identity/accounts/ended-sessions.ts';
import { applyOperatorChanges } from '../network/identity/accounts/issuers.ts';
import { createAddressBook } from '../network/identity/email/address-book.ts';
import { createProvider } from '../network/identity/oidc/provider.ts';
import { noInternet, systemInternet } from '../platform/http/internet.ts';
import { startLinkPreviews } from '../network/content/link-previews/worker.ts';
import type { InternetFeature } from '../config/internet-access.ts';
import { createRegistrationModeStore } from '../network/identity/registration/mode-store.ts';
import { appointments } from '../network/identity/roles/appointments.ts';
import { createAbout } from '../network/instance/about/about.ts';
import { startDependencyHealth } from '../network/instance/health/health.ts';
import { startMail } from '../network/instance/mail/mail.ts';
import { startImages } from '../network/instance/media/images.ts';
import { createOutboundGate } from '../network/instance/outbound/gate.ts';
import { startRateLimiter } from '../network/instance/rate-limits/limiter.ts';
import { MessageWatchers } from '../network/messaging/direct-messages/watchers.ts';
import { Loaders } from '../network/model/loaders.ts';
import { createOutboxRelay } from '../network/model/outbox-relay.ts';
import { AnnouncementWatchers } from '../network/moderation/announcements/watchers.ts';
import { AccountStatusWatchers } from '../network/moderation/account-status/watchers.ts';
import { shareReads, createReadModel } from '../network/read-model.ts';
import { Dashboard } from '../network/monitoring/dashboard/dashboard.ts';
import { startImportRunner } from '../network/integration/import/runner.ts';
import { createSources } from '../network/monitoring/trackers/sources/sources.ts';
import { createTrackerStore } from '../network/monitoring/trackers/store.ts';
import { readSiteKey } from '../platform/disk/site-key-file.ts';
import { createSiteKey } from '../platform/site-key.ts';
import type { ApiModule, GatewayPorts, StartedApi } from './application.ts';
import type { ShutdownStack } from './shutdown-stack.ts';
import { actAs } from '../network/identity/external-users/service/sessions.ts';
import { guardFields } from '../api/access/fields.ts';
import { noteFederationOff } from '../network/federation/delivery/outbox/checkpoint.ts';
import { startMediaProxy } from './services/remote-media.ts';
import { CurrentSettings } from '../network/model/settings/current-settings.ts';
import type { SystemCommit } from '../network/model/settings/system-stream.ts';
import { followedSettings, openSystemStreams } from '../network/system-streams.ts';
import { describeMissingExtension, requirement } from '../network/extension/rule/requirement.ts';
import { membersOnlyOf } from '../network/instance/members-only/setting.ts';
import type { JobServices } from '../network/model/jobs/job.ts';
import { startJobs } from './start-jobs.ts';
import { loadGatewayJobs } from '../network/jobs.ts';
import { describeRefusedOperators, screenOperators } from '../network/identity/external-users/operators.ts';
import { NumericIds } from '../events/numeric-ids.ts';
import { rewinds } from '../network/instance/rewinds/setting.ts';
import { ReadWatchers } from '../network/feeds/notifications/read-watchers.ts';
import { NotificationFeed } from '../network/integration/notification-feed/feed.ts';
import { guardScopes } from '../api/access/scopes.ts';

/** The build output of the web client. */
const site = fileURLToPath(new URL('../../dist/web', import.meta.url));

export async function loadNetworkApiModule(extension?: LoadedExtension): Promise<ApiModule> {
  const api = await loadNetworkApi(extension);
  return {
    api,
    isSessionEnded: isRevoked,
    start: async (services, ports, config, stack) => ({
      ...(await start(services, ports, config, stack, extension)),
      api: guardFields(guardScopes(api), config.backendOnly),
    }),
  };
}

async function start(
  engineServices: GatewayServices,
  ports: GatewayPorts,
  config: Config,
  stack: ShutdownStack,
  extension: LoadedExtension | undefined,
): Promise<StartedApi> {
  const { database, logId, metrics, sessions, throughput, siblings = noSiblings } = engineServices;
  const readModel = createReadModel(database, logId);
  const settings = await followSettings(engineServices, ports, stack, extension);
  const systemStreams = { ...openSystemStreams(ports, ports.cluster), onAppended: (commit: SystemCommit) => settings.publish(commit) };
  const numericIds = new NumericIds(logId, settings.current(rewinds));
  settings.onChange(rewinds, (all) => numericIds.setRewinds(all));
  const about = createAbout({ ...ports, settings });
  const siteKeyHex = await readSiteKey(config.siteKey);
  const siteKey = siteKeyHex === undefined ? undefined : createSiteKey(siteKeyHex, ports.random);
  const health = startDependencyHealth(ports);
  stack.push('dependency health', () => health.close());
  const dashboard = startDashboard(ports, stack);
  const mutedWords = new MutedWords(database, ports.clock);
  const rateLimiter = startRateLimiter({ ...ports, decider }, config);
  stack.push('rates', () => rateLimiter.stop());
  const messageWatchers = new MessageWatchers(ports);
  stack.push('watchers of messages', () => messageWatchers.close());
  const bytesPerGateway = (megabytes: number) => Math.floor((megabytes * 1024 ** 2) / siblings.count);
  const { timelinePages, liveFeed, close } = startTimelines({
    ...ports,
    eventsAffecting,
    readModel: createTimelineReads(database, ports.log.id),
    indexBytesMax: bytesPerGateway(config.timelineMemoryMb),
    postsBytesMax: bytesPerGateway(config.postsMemoryMb),
    mutedWords,
    throughput,
    sessions,
    posts: dashboard.posts,
    followers: [settings],
  });
  stack.push('timelines', close);
  const outbound = createOutboundGate(ports.log);
  const internetFor = (feature: InternetFeature) => (config.internetAccess.includes(feature) ? systemInternet() : noInternet);
  const mailPorts = { ...ports, outbound, about, health, addressBook: createAddressBook(ports) };
  const mail = startMail(mailPorts, config);
  stack.push('mail', () => mail.close());
  const readMarkers = createReadMarkers(database, logId);
  const readWatchers = new ReadWatchers(ports);
  stack.push('watchers of read notifications', () => readWatchers.close());
  const webPush = startWebPush(
    { ...ports, outbound, about, health, siteKey, readMarkers, numericIds },
    { internet: internetFor('push'), privateOrigins: config.pushServices },
  );
  stack.push('Web Push', () => webPush.close());
  const images = await startImages({ ...ports, health }, config);
  stack.push('pictures', () => images.close());
  const linkPreviews = startLinkPreviews(
    { ...ports, outbound, images },
    { internet: internetFor('previews'), privateOrigins: config.previewOrigins },
    { internet: internetFor('previews'), privateOrigins: config.federationOrigins },
  );
  stack.push('link previews', () => linkPreviews.close());
  const eventFeed = openEventFeed(ports);
  stack.push('event feed', () => eventFeed.close());
  const notificationFeed = new NotificationFeed({ ...ports, numericIds });
  stack.push('notification feed', () => notificationFeed.close());
  const imports = startImportRunner(ports, config, async (task) =>
    (await import('../import/member/importer.ts')).importAsMember(task, ports, config),
  );
  stack.push("members' imports", () => imports.close());
  const services: JobServices = {
    ...engineServices,
    nodeId: ports.nodeId,
    log: ports.log,
    outbound,
    health,
    about,
    actAs: (externalId) => actAs(services, externalId),
    backendOnly: config.backendOnly,
    settings,
    numericIds,
    membersOnly: membersOnlyOf(settings),
    registrationMode: createRegistrationModeStore(systemStreams, database),
    systemStreams,
    outboxRelay: createOutboxRelay({ ...engineServices, systemStreams }),
    Loaders,
    operationHooks,
    readModel: shareReads(readModel),
    liveFeed,
    linkPreviews,
    liveUpdates: liveFeed,
    postWatchers: liveFeed.posts,
    threadWatchers: new ThreadWatchers(ports),
    hydration: timelinePages,
    mail,
    messageWatchers,
    announcementWatchers: new AnnouncementWatchers(),
    accountStatusWatchers: new AccountStatusWatchers(database),
    images,
    timelinePages,
    mutedWords,
    gate: rateLimiter.gate,
    extension,
    extensionTables: extension && (await import('../network/extension/tables/reader.ts')).openTables(extension, ports),
    postRule: await createPostRule(extension, settings),
    inspectsPosts: extension?.beforePost !== undefined,
    limitUpload: rateLimiter.limitUpload,
    suggested: config.suggested,
    searchIndex: new SearchIndexReader(engineServices),
    popular: new PopularityCache(database, ports.clock),
    dashboard,
    eventFeed,
    notificationFeed,
    imports,
    evidenceLog: ports.log,
    readMarkers,
    readWatchers,
    siteKey,
    webPush,
    pushNotifier: webPush,
    trackers: createTrackerStore(database),
    provider: config.oidc && createProvider(config.oidc, config.origins, ports.logger, health),
    trackerSources: createSources(config.sources, ports),
  };
  const preloading = services.popular.preload();
  stack.push('popular users and hashtags', () => preloading);
  if (config.federation) {
    const { startFederation } = await import('./services/federation.ts');
    await startFederation(services, { ...ports, outbound, internet: internetFor('federation') }, config, stack);
  } else await noteFederationOff(database);
  await startMediaProxy(services, ports.log, config, stack);
  if (siblings.isFirst) {
    await applyOperatorChanges(services);
    // An unavailable log is reported separately.
    for (const warning of await describeRefusedOperators(ports.log, config.operators).catch(() => [])) ports.logger.warn({}, warning);
  }
  await startJobs(await loadGatewayJobs(services, config), ports, stack);
  // Initialize the series to 0, because a Prometheus rate would otherwise miss the first increment.
  for (const field of ['homeTimeline', 'userTimeline', 'publicTimeline', 'hashtagTimeline', 'throughput']) {
    metrics.pushes.inc({ field }, 0);
    metrics.subscribers.inc({ field }, 0);
  }
  return {
    services,
    routes: networkRoutes(services, site, config.mediaUrl),
    ...(!config.backendOnly && { socketRoute: streamingSocket(services) }),
    async ready() {
      const { ready, details } = await ports.ready();
      if (liveFeed.stoppedBy === null) return { ready, details: { ...details, liveFeed: 'running' } };
      const problems = [...(details.problems ?? []), 'the event log is damaged, so subscriptions receive no events'];
      return { ready: false, details: { ...details, problems, liveFeed: 'stopped' } };
    },
  };
}

async function followSettings(
  { operators }: GatewayServices,
  ports: GatewayPorts,
  stack: ShutdownStack,
  extension: LoadedExtension | undefined,
): Promise<CurrentSettings> {
  const settings = new CurrentSettings(ports, followedSettings);
  settings.onChange(appointments, (ids) => operators.setAppointed(ids));
  settings.onChange(requirement, (name) => {
    if (name && name !== extension?.name) ports.logger.warn({}, describeMissingExtension('this gateway', name));
  });
  // If the log is unavailable, the gateway starts as members-only and without operators, and keeps trying.
  await settings.load().catch(() => undefined);
  const stopping = new AbortController();
  void settings.poll(stopping.signal);
  stack.push('site settings', async () => stopping.abort());
  await screenOperators(operators, ports, stopping.signal);
  return settings;
}

function startDashboard(ports: GatewayPorts, stack: ShutdownStack): Dashboard {
  const dashboard = new Dashboard(ports);
  const stopping = new AbortController();
  const watching = dashboard.nodeEvents.watch(stopping.signal);
  const reports = subscribeActivity(ports, (activity) => dashboard.activities.record(activity));
  reports.catch((error: unknown) =>
    ports.logger.warn({ err: error }, 'cannot subscribe to node reports; the operations dashboard will be incomplete'),
  );
  stack.push('machine room', async () => {
    stopping.abort();
    await watching;
    await reports.then((stop) => stop()).catch(() => undefined);
  });
  return dashboard;
}
