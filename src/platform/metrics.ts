import { readVersion } from './version.ts';
import { AggregatorRegistry, Counter, Gauge, Histogram, Registry, collectDefaultMetrics } from 'prom-client';

/** Everything that `/metrics` shows. A process has one such object, which its parts share. */
export type Metrics = ReturnType<typeof createMetrics>;

/** What one process has measured, as JSON. */
export type MetricValues = readonly { readonly name: string }[];

const latencyBuckets = [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10];

export function createMetrics(options: { process?: boolean } = {}) {
  const registry = new Registry();
  const registers = [registry];
  if (options.process) collectDefaultMetrics({ register: registry });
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
  const lookUp = () => Promise.all([...updates].map((update) => update()));

  async function merged(): Promise<Registry> {
    if (others.length === 0) return registry;
    const all: MetricValues[] = await Promise.all([registry.getMetricsAsJSON(), ...others.map((read) => read())]);
    return AggregatorRegistry.aggregate(all.map((values) => values.map((each) => ({ ...each, aggregator: aggregatorOf(each.name) }))));
  }

  return {
    commands: counter('starling_commands_total', 'Commands answered by actors, by outcome', ['command', 'outcome']),
    appendSeconds: histogram('starling_append_seconds', 'Time from an append to its acknowledgement by the log'),
    commitsRead: counter(
      'starling_log_commits_read_total',
      'Commits read back from the log: by recoveries, and by subscriptions that are behind',
    ),
    transportSeconds: histogram('starling_transport_request_seconds', 'Time from sending commands to an actor node to its answer'),
    actorSeconds: histogram('starling_actor_request_seconds', 'Time in which this node answers the commands of a request'),
    projectionSeconds: histogram('starling_projection_delay_seconds', 'Time from an event until it can be read', ['projection']),
    pushSeconds: histogram('starling_push_delay_seconds', 'Time from an event until it is handed to the subscribers'),
    ready: gauge('starling_ready', '1 when this node is ready, as /readyz says'),
    shards: gauge('starling_shards', 'Shards of users that this node serves'),
    logCommits: gauge('starling_log_commits', 'Commits in the event log'),
    logCopies: gauge('starling_log_copies', 'Copies of the event log that there should be on servers; 0 where it is in the data directory'),
    logCopiesAnswering: gauge(
      'starling_log_copies_answering',
      'Copies of the event log whose servers answer; 0 also while it has no leader',
    ),
    logBytes: gauge('starling_log_bytes', 'Bytes of the event log in the data directory'),
    mailboxDepth: gauge('starling_mailbox_depth', 'Commands waiting in all mailboxes of this node'),
    activeActors: gauge('starling_active_actors', 'Actors in memory on this node'),
    recoveries: counter('starling_actor_recoveries_total', 'Actors rebuilt from their stream'),
    projectedEvents: counter('starling_projected_events_total', 'Events applied to read models', ['projection']),
    projectionLag: gauge('starling_projection_lag_commits', 'Commits between the log and the read model', ['projection']),
    replayEvents: gauge('starling_replay_events', 'Events of a replay that runs in this process, read and in all', ['are']),
    subscribers: gauge('starling_subscribers', 'Open subscriptions', ['field']),
    pushes: counter('starling_pushes_total', 'Entries pushed to subscribers', ['field']),
    slowSubscribers: counter('starling_slow_subscribers_total', 'Subscriptions closed because the client was too slow'),
    httpSeconds: histogram('starling_http_request_seconds', 'Time to answer an HTTP request', ['route', 'status']),
    graphqlErrors: counter('starling_graphql_errors_total', 'GraphQL errors by code', ['code']),
    logInAttempts: counter('starling_log_in_attempts_total', 'Log-ins by outcome', ['outcome']),
    mails: counter('starling_mails_total', 'Attempts to send a mail by outcome, and mails that expired unsent', ['outcome']),
    mailsWaiting: gauge('starling_mails_waiting', 'Mails in the queue that all gateways share'),
    webPushes: counter('starling_web_pushes_total', 'Attempts to send a Web Push notification by outcome, and those that expired unsent', [
      'outcome',
    ]),
    dependencyFailing: gauge('starling_dependency_failing', '1 while "starling status" reports DEGRADED because of this external system', [
      'dependency',
    ]),
    dependencyFailures: counter('starling_dependency_failures_total', 'Failed attempts to use an external system', ['dependency']),
    mediaUploads: counter('starling_media_uploads_total', 'Uploads of pictures by outcome', ['outcome']),
    mediaSeconds: histogram('starling_media_seconds', 'Time from the last byte of an upload until its files are stored'),
    mediaWaiting: gauge('starling_media_waiting', 'Pictures that wait for the decoder or are in it'),
    mediaBytes: counter('starling_media_stored_bytes_total', 'Bytes of pictures that were stored'),
    mediaSwept: counter('starling_media_swept_total', 'Unused pictures that were deleted'),
    mediaSpared: gauge('starling_media_spared', 'Pictures of unknown posts that the last sweep did not dare to delete'),
    malformedMessages: counter('starling_malformed_messages_total', 'Messages from the transport that no node of this version sends'),
    /** Calls `update` before each page, for values that are looked up instead of counted. The returned function ends that. */
    beforePage(update: () => Promise<void>): () => void {
      updates.add(update);
      return () => updates.delete(update);
    },
    /** The page in the Prometheus text format. */
    async text(): Promise<string> {
      await lookUp();
      return (await merged()).metrics();
    },
    values: (): Promise<MetricValues> => lookUp().then(() => registry.getMetricsAsJSON()),
    /** From now on the page has the `values` of another process of this node too. */
    include: (read: () => Promise<MetricValues>): void => void others.push(read),
    /** One metric over all processes of this node. */
    ofNode: async (name: string) => (await merged()).getSingleMetric(name)!,
    contentType: registry.contentType,
  };
}

/** How the values of several processes become one. */
function aggregatorOf(name: string): 'first' | 'min' | 'max' | 'sum' {
  if (/_info$|^process_start_time/.test(name)) return 'first';
  if (name === 'nodejs_eventloop_lag_min_seconds') return 'min';
  // The process that is worst off counts. And all gateways see the same delivery queues and dependency health.
  return /^nodejs_eventloop_lag|_fds$|^starling_(?:mails_waiting|dependency_failing)$/.test(name) ? 'max' : 'sum';
}

/** Older events than this were missed while something was away. Their delay says nothing about the system at work. */
const delayMaxMs = 60_000;

/** Observes how long ago an event happened. */
export function observeDelay(delay: { observe(seconds: number): void }, ms: number): void {
  if (ms < delayMaxMs) delay.observe(Math.max(0, ms) / 1_000);
}
