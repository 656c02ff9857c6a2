import { fileURLToPath } from 'node:url';
import { operationHooks } from '../api/graphql/operation-hooks.ts';
import { loadNetworkApi } from '../api/graphql/api.ts';
import { streamingSocket } from '../api/mastodon/streaming/socket.ts';
import { networkRoutes } from '../api/routes.ts';
import type { Config } from '../config/config.ts';
import type { GatewayServices } from '../gateway/context.ts';
import { noSiblings } from '../gateway/siblings.ts';
import { subscribeActivity } from '../meters/activity-reports.ts';
import { decider } from '../network/commands.ts';
import { startPollExpiry } from '../network/content/polls/expiry.ts';
import { Publisher } from '../network/content/scheduled-posts/publisher.ts';
import { ThreadWatchers } from '../network/content/threads/watchers.ts';
import type { LoadedExtension } from '../network/extension/module/load.ts';
import { createPostRule } from '../network/extension/rule/post-rule.ts';
import { registerRule } from '../network/extension/rule/register.ts';
import { RequirementWatcher } from '../network/extension/rule/watcher.ts';
import { openEventFeed } from '../network/event-feed.ts';
import { startDigestSender } from '../network/feeds/email-digests/sender.ts';
import { createReadMarkers } from '../network/feeds/notifications/read-markers.ts';
import { SearchIndexReader } from '../network/feeds/search/index-reader.ts';
import { PopularityCache } from '../network/feeds/search/popular.ts';
import { createTimelineReads } from '../network/feeds/timelines/reads.ts';
import { startTimelines } from '../network/feeds/timelines/start.ts';
import { startWebPush } from '../network/feeds/web-push/web-push.ts';
import { startMuteExpiry } from '../network/graph/filters/expiry.ts';
import { MutedWords } from '../network/graph/filters/muted-words.ts';
import { isRevoked } from '../network/identity/accounts/ended-sessions.ts';
import { applyOperatorChanges } from '../network/identity/accounts/issuers.ts';
import { createAddressBook } from '../network/identity/email/address-book.ts';
import { createProvider } from '../network/identity/oidc/provider.ts';
import { noInternet, systemInternet } from '../platform/http/internet.ts';
import { startLinkPreviews } from '../network/content/link-previews/worker.ts';
import type { InternetFeature } from '../config/internet-access.ts';
import { createRegistrationModeStore, startRegistrationSync } from '../network/identity/registration/mode-store.ts';
import { startInvitationExpiry } from '../network/identity/registration/invitations/expiry.ts';
import { AppointmentWatcher } from '../network/identity/roles/appointments.ts';
import { createAbout } from '../network/instance/about/about.ts';
import { startDependencyHealth } from '../network/instance/health/health.ts';
import { startMail } from '../network/instance/mail/mail.ts';
import { startImages } from '../network/instance/media/images.ts';
import { startRebuildingUploads } from '../network/instance/media/rebuild-uploads.ts';
import { startSweeper } from '../network/instance/media/sweeper.ts';
import { MembersOnlyWatcher } from '../network/instance/members-only/watcher.ts';
import { createOutboundGate } from '../network/instance/outbound/gate.ts';
import { startRateLimiter } from '../network/instance/rate-limits/limiter.ts';
import { MessageWatchers } from '../network/messaging/direct-messages/watchers.ts';
import type { NetworkServices } from '../network/model/context.ts';
import { Loaders } from '../network/model/loaders.ts';
import { createOutboxRelay } from '../network/model/outbox-relay.ts';
import { AnnouncementWatchers } from '../network/moderation/announcements/watchers.ts';
import { AccountStatusWatchers } from '../network/moderation/account-status/watchers.ts';
import { startMeasureExpiry } from '../network/moderation/decisions/expiry.ts';
import { shareReads, createReadModel } from '../network/read-model.ts';
import { Dashboard } from '../network/reporting/dashboard/dashboard.ts';
import { startImportRunner } from '../network/reporting/import/runner.ts';
import { createSources } from '../network/reporting/trackers/sources/sources.ts';
import { createTrackerStore } from '../network/reporting/trackers/store.ts';
import { startRowMigrations } from '../network/row-migrations.ts';
import { projections } from '../network/tables.ts';
import { readSiteKey } from '../platform/disk/site-key-file.ts';
import { createSiteKey } from '../platform/site-key.ts';
import type { ApiModule, GatewayPorts, StartedApi } from './application.ts';
import type { ShutdownStack } from './shutdown-stack.ts';
import { actAs } from '../network/identity/external-users/service/sessions.ts';
import { guardFields } from '../api/access/fields.ts';
import { noteFederationOff } from '../network/federation/outbox/checkpoint.ts';
import { startMediaProxy } from './start-media-proxy.ts';

/** The build output of the web client. */
const site = fileURLToPath(new URL('../../dist/web', import.meta.url));

export async function loadNetworkApiModule(extension?: LoadedExtension): Promise<ApiModule> {
  const api = await loadNetworkApi(extension);
  return {
    api,
    isSessionEnded: isRevoked,
    start: async (services, ports, config, stack) => ({
      ...(await start(services, ports, config, stack, extension)),
      api: guardFields(api, config.backendOnly),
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
  const about = createAbout(ports);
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
  const appointments = new AppointmentWatcher(ports.log, engineServices.operators);
  // A failure must not keep the gateway from starting. The log subscriber tries again.
  await appointments.load().catch(() => undefined);
  const requirement = new RequirementWatcher(ports, extension?.name);
  const membersOnly = await watchMembersOnly(ports, stack);
  const bytesPerGateway = (megabytes: number) => Math.floor((megabytes * 1024 ** 2) / siblings.count);
  const { timelinePages, liveFeed, close } = startTimelines({
    ...ports,
    readModel: createTimelineReads(database, ports.log.id),
    indexBytesMax: bytesPerGateway(config.timelineMemoryMb),
    postsBytesMax: bytesPerGateway(config.postsMemoryMb),
    mutedWords,
    throughput,
    sessions,
    posts: dashboard.posts,
    followers: [requirement, membersOnly, appointments],
  });
  stack.push('timelines', close);
  const outbound = createOutboundGate(ports.log);
  const internetFor = (feature: InternetFeature) => (config.internetAccess.includes(feature) ? systemInternet() : noInternet);
  const mailPorts = { ...ports, outbound, about, health, addressBook: createAddressBook(ports) };
  const mail = startMail(mailPorts, config);
  stack.push('mail', () => mail.close());
  const readMarkers = createReadMarkers(database);
  if (config.mail && config.publicUrl && siblings.isFirst) {
    const digests = startDigestSender({ ...mailPorts, readMarkers }, config.mail, config.publicUrl);
    stack.push('email digests', () => digests.stop());
  }
  const webPush = startWebPush(
    { ...ports, outbound, about, health, siteKey, readMarkers },
    { internet: internetFor('push'), privateOrigins: config.pushServices },
  );
  stack.push('Web Push', () => webPush.close());
  const images = await startImages({ ...ports, health }, config);
  stack.push('pictures', () => images.close());
  const linkPreviews = startLinkPreviews(
    { ...ports, outbound, images },
    { internet: internetFor('previews'), privateOrigins: config.previewOrigins },
  );
  stack.push('link previews', () => linkPreviews.close());
  const eventFeed = openEventFeed(ports);
  stack.push('event feed', () => eventFeed.close());
  const imports = startImportRunner(ports, config, async (task) =>
    (await import('../import/member/importer.ts')).importAsMember(task, ports, config),
  );
  stack.push("members' imports", () => imports.close());
  const services: NetworkServices = {
    ...engineServices,
    about,
    appointments,
    actAs: (externalId) => actAs(services, externalId),
    backendOnly: config.backendOnly,
    membersOnly,
    registrationMode: createRegistrationModeStore({ ...ports, projections }),
    systemStreams: { ...ports, projections },
    outboxRelay: createOutboxRelay({ ...ports, ...engineServices, projections }),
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
    postRule: await createPostRule(extension, requirement),
    limitUpload: rateLimiter.limitUpload,
    suggested: config.suggested,
    searchIndex: new SearchIndexReader(engineServices),
    popular: new PopularityCache(database, ports.clock),
    dashboard,
    eventFeed,
    imports,
    evidenceLog: ports.log,
    readMarkers,
    siteKey,
    webPush,
    pushNotifier: webPush,
    trackers: createTrackerStore(database),
    provider: config.oidc && createProvider(config.oidc, config.origins, ports.logger, health),
    trackerSources: createSources(config.sources, ports),
  };
  const preloading = services.popular.preload();
  stack.push('popular users and hashtags', () => preloading);
  if (config.webhook) {
    const { startWebhook } = await import('../network/reporting/webhooks/worker.ts');
    stack.push('webhook', await startWebhook({ ...ports, outbound, eventFeed, health, projections }, config.webhook));
  }
  if (config.federation) {
    const { startFederation } = await import('./start-federation.ts');
    await startFederation(services, { ...ports, outbound, internet: internetFor('federation') }, config, stack);
  } else await noteFederationOff(database);
  await startMediaProxy(services, ports.log, config, stack);
  if (siblings.isFirst) {
    await applyOperatorChanges(services);
    stack.push('expiry of invitations', startInvitationExpiry(services));
    const sweeper = startSweeper({ ...ports, images }, config);
    stack.push('sweeper of pictures', () => sweeper.stop());
    if (images.storage) stack.push('rebuild of uploads', startRebuildingUploads(ports, images.storage.store));
    stack.push('registration mode', await startRegistrationSync(services.registrationMode, ports));
    if (extension) stack.push('required extension', await registerRule(extension, { ...ports, projections }));
    stack.push('migration of legacy rows', startRowMigrations(services));
    stack.push('ends of mutes', startMuteExpiry(services));
    stack.push('scheduled posts', new Publisher(services, outbound).start());
    stack.push('ends of polls', startPollExpiry(services));
    stack.push('ends of measures', startMeasureExpiry(services));
  }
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

async function watchMembersOnly(ports: GatewayPorts, stack: ShutdownStack): Promise<MembersOnlyWatcher> {
  const watcher = new MembersOnlyWatcher(ports);
  // If the log is unavailable, the gateway starts as members-only, and keeps trying.
  await watcher.load().catch(() => undefined);
  const stopping = new AbortController();
  void watcher.poll(stopping.signal);
  stack.push('members-only setting', async () => stopping.abort());
  return watcher;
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
