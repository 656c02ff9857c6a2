import { readVersion } from './version.ts';
import { AggregatorRegistry, Counter, Gauge, Histogram, Registry, collectDefaultMetrics } from 'prom-client';

/** The metrics exposed at `/metrics`. All components of a process share one instance. */
export type Metrics = ReturnType<typeof createMetrics>;

/** The metric values of one process, as JSON. */
export type MetricValues = readonly { readonly name: string }[];

const latencyBuckets = [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10];

export function createMetrics(options: { process?: boolean } = {}) {
  const registry = new Registry();
  const registers = [registry];
  const counter = <L extends string = never>(name: string, help: string, labelNames: L[] = []) =>
    new Counter({ name, help, labelNames, registers });
  const gauge = <L extends string = never>(name: string, help: string, labelNames: L[] = []) =>
    new Gauge({ name, help, labelNames, registers });
  const histogram = <L extends string = never>(name: string, help: string, labelNames: L[] = []) =>
    new Histogram({ name, help, labelNames, registers, buckets: latencyBuckets });
  if (options.process)
    gauge('starling_build_info', 'Version and source commit of this process', ['version', 'commit']).set({ ...readVersion() }, 1);
  const updates = new Set<() => Promise<void>>();
  const others: (() => Promise<MetricValues>)[] = [];
  let lacksProcessMetrics = options.process ?? false;

  function runUpdates(): Promise<void[]> {
    // The monitor of the event loop wakes the process a hundred times per second, so it starts only when somebody is interested.
    if (lacksProcessMetrics) collectDefaultMetrics({ register: registry });
    lacksProcessMetrics = false;
    return Promise.all([...updates].map((update) => update()));
  }

  async function merged(): Promise<Registry> {
    if (others.length === 0) return registry;
    const all: MetricValues[] = await Promise.all([registry.getMetricsAsJSON(), ...others.map((read) => read())]);
    return AggregatorRegistry.aggregate(all.map((values) => values.map((each) => ({ ...each, aggregator: aggregatorOf(each.name) }))));
  }

  return {
    commands: counter('starling_commands_total', 'Commands processed by actors, by outcome', ['command', 'outcome']),
    appendSeconds: histogram('starling_append_seconds', 'Time until the event log acknowledges an append'),
    commitsRead: counter(
      'starling_log_commits_read_total',
      'Commits read from the event log to recover actors or to catch up log subscribers',
    ),
    transportSeconds: histogram('starling_transport_request_seconds', 'Round-trip time of command requests to actor nodes'),
    actorSeconds: histogram('starling_actor_request_seconds', 'Time that this node takes to process a request of one or more commands'),
    projectionSeconds: histogram('starling_projection_delay_seconds', 'Time from an event until it appears in the read model', [
      'projection',
    ]),
    pushSeconds: histogram('starling_push_delay_seconds', 'Time from an event until it is dispatched to subscribers'),
    ready: gauge('starling_ready', '1 if this node is ready, as reported by /readyz'),
    shards: gauge('starling_shards', 'User shards owned by this node'),
    logCommits: gauge('starling_log_commits', 'Commits in the event log'),
    logReplicas: gauge('starling_log_copies', 'Configured replicas of the event log; 0 for an embedded log'),
    logReplicasResponding: gauge('starling_log_copies_answering', 'Event log replicas that are responding; 0 while the log has no leader'),
    logBytes: gauge('starling_log_bytes', 'Size of the event log in the data directory or in JetStream'),
    storageFreeBytes: gauge('starling_storage_free_bytes', 'Free space on the disk or in the NATS stream that holds a store', ['store']),
    storageLow: gauge('starling_storage_low', '1 while `starling status` warns that a store is running out of space', ['store']),
    mailboxDepth: gauge('starling_mailbox_depth', 'Commands waiting in all mailboxes of this node'),
    activeActors: gauge('starling_active_actors', 'Actors in memory on this node'),
    recoveries: counter('starling_actor_recoveries_total', 'Actors rebuilt from their stream'),
    projectedEvents: counter('starling_projected_events_total', 'Events applied to read models', ['projection']),
    projectionActive: gauge('starling_projection_active', '1 if this node runs the projection, and 0 if it is on standby for it', [
      'projection',
    ]),
    projectionLag: gauge('starling_projection_lag_commits', 'Commits in the event log that the projection has not applied yet', [
      'projection',
    ]),
    replayEvents: gauge('starling_replay_events', 'Progress of a replay in this process: events read, and total events', ['are']),
    subscribers: gauge('starling_subscribers', 'Open subscriptions', ['field']),
    pushes: counter('starling_pushes_total', 'Subscription events sent to subscribers', ['field']),
    slowSubscribers: counter('starling_slow_subscribers_total', 'Subscriptions closed because the client was too slow'),
    httpSeconds: histogram('starling_http_request_seconds', 'HTTP response time', ['route', 'status']),
    graphqlErrors: counter('starling_graphql_errors_total', 'GraphQL errors by code', ['code']),
    logInAttempts: counter('starling_log_in_attempts_total', 'Login attempts by outcome', ['outcome']),
    mails: counter('starling_mails_total', 'Email delivery attempts by outcome, and emails that expired unsent', ['outcome']),
    mailsWaiting: gauge('starling_mails_waiting', 'Emails in the delivery queue, which all gateways share'),
    webPushes: counter('starling_web_pushes_total', 'Web Push delivery attempts by outcome, and notifications that expired unsent', [
      'outcome',
    ]),
    webhookRequests: counter('starling_webhook_requests_total', 'Webhook requests by outcome: the HTTP status, timeout or network-error', [
      'outcome',
    ]),
    federationDeliveries: counter('starling_federation_deliveries_total', 'Attempts to deliver an activity to another server, by outcome', [
      'outcome',
    ]),
    federationInbox: counter(
      'starling_federation_inbox_requests_total',
      'Activities from other servers, by the HTTP status of the response',
      ['status'],
    ),
    federationBacklog: gauge('starling_federation_backlog', 'Activities that are waiting for delivery to other servers'),
    federationFailingPeers: gauge('starling_federation_failing_peers', 'Other servers to which the latest delivery failed'),
    damage: gauge('starling_damage', 'Known damage that has not been repaired, by part: log, index, read-model, database or media', [
      'part',
    ]),
    findings: gauge(
      'starling_findings',
      'What "starling status" reports on this node, by topic and level: problem, degraded, warning or note',
      ['level', 'topic'],
    ),
    soundBackupTime: gauge(
      'starling_backup_sound_timestamp_seconds',
      'Unix time of the last backup without damage, or 0 if this node knows of none',
    ),
    backupLag: gauge('starling_backup_lag_seconds', 'Age of the oldest commit or media file that the continuous backup lacks'),
    backupFailing: gauge('starling_backup_failing', '1 while the continuous backup is failing'),
    erasureOverdue: gauge('starling_erasure_overdue_seconds', 'How long the scheduled erasure has been due'),
    webhookLag: gauge('starling_webhook_lag_seconds', 'Age of the oldest event that is waiting for webhook delivery'),
    dependencyFailing: gauge('starling_dependency_failing', '1 while "starling status" reports DEGRADED because of this external system', [
      'dependency',
    ]),
    dependencyFailures: counter('starling_dependency_failures_total', 'Failed attempts to use an external system', ['dependency']),
    mediaUploads: counter('starling_media_uploads_total', 'Uploads by outcome', ['outcome']),
    mediaSeconds: histogram('starling_media_seconds', 'Time from the last byte of an image until its files are stored'),
    mediaTranscodes: counter('starling_media_transcodes_total', 'Transcodings of video and audio files by outcome', ['outcome']),
    mediaWaiting: gauge('starling_media_waiting', 'Images that are queued for decoding or being decoded'),
    mediaBytes: counter('starling_media_stored_bytes_total', 'Bytes of media stored'),
    mediaSwept: counter('starling_media_swept_total', 'Unused images deleted'),
    mediaSpared: gauge('starling_media_spared', 'Images of unknown posts that the last cleanup kept as a precaution'),
    malformedMessages: counter('starling_malformed_messages_total', 'Messages received from the transport that this version cannot parse'),
    /**
     * Registers a callback that runs before each scrape, for values that are sampled rather than counted. Returns a function that
     * unregisters it.
     */
    beforeScrape(update: () => Promise<void>): () => void {
      updates.add(update);
      return () => updates.delete(update);
    },
    /** Renders all metrics in the Prometheus text format. */
    async text(): Promise<string> {
      await runUpdates();
      return (await merged()).metrics();
    },
    values: (): Promise<MetricValues> => runUpdates().then(() => registry.getMetricsAsJSON()),
    /** Merges the `values` of another process of this node into every future scrape. */
    include: (read: () => Promise<MetricValues>): void => void others.push(read),
    /** Returns one metric, aggregated across all processes of this node. */
    aggregated: async (name: string) => (await merged()).getSingleMetric(name)!,
    contentType: registry.contentType,
  };
}

/** Chooses how a metric is aggregated across processes. */
function aggregatorOf(name: string): 'first' | 'min' | 'max' | 'sum' {
  if (/_info$|^process_start_time/.test(name)) return 'first';
  if (name === 'nodejs_eventloop_lag_min_seconds') return 'min';
  // Report the worst process for event loop lag and file descriptors. Delivery queues and dependency health are shared, so a sum would
  // overcount.
  return /^nodejs_eventloop_lag|_fds$|^starling_(?:mails_waiting|dependency_failing)$/.test(name) ? 'max' : 'sum';
}

/** Longer delays come from catching up after an outage. They are ignored, because they say nothing about normal operation. */
const delayMsMax = 60_000;

/** Records the age of an event in a delay histogram. */
export function observeDelay(delay: { observe(seconds: number): void }, ms: number): void {
  if (ms < delayMsMax) delay.observe(Math.max(0, ms) / 1_000);
}
