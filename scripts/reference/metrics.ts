import { createMetrics } from '../../src/platform/metrics.ts';
import { code, codeBlock, fromHelpText, page, table } from './markdown.ts';

/** prom-client's metrics have these properties, but its type declarations omit them. */
interface MetricDefinition {
  readonly name: string;
  readonly type: string;
  readonly help: string;
  readonly labelNames: readonly string[];
}

export async function metricsPage(): Promise<string> {
  const metrics = createMetrics({ process: true });
  const names = (await metrics.values()).map(({ name }) => name).filter((name) => name.startsWith('starling_'));
  const definitions = (await Promise.all(names.toSorted().map(metrics.aggregated))) as unknown as MetricDefinition[];
  return page(
    'Metrics',
    'This page lists the Prometheus metrics that Starling exposes at `/metrics`:',
    codeBlock('console', '$ curl -s http://localhost:8080/metrics | grep ^starling_ready', 'starling_ready 1'),
    'In a cluster, scrape every node. Nodes without the gateway role need [`--metrics-port`](settings.md#monitoring). A node that runs several processes (`--cores`) combines their values. Most metrics with labels have no samples until the first time that they are recorded.',
    table(
      ['Metric', 'Type', 'Labels', 'Description'],
      definitions.map(({ name, type, labelNames, help }) => [code(name), type, labelNames.map(code).join(', '), fromHelpText(help)]),
    ),
    'The label `field` is the name of a GraphQL subscription. `dependency` is `mail`, `push`, `storage` or `identity-provider`. `store` is `log`, `database` or `media`. `are` is `done` or `total`.',
    'Histograms are in seconds, with buckets from 0.5 milliseconds to 10 seconds. The two delay histograms ignore delays of a minute or more, which come from catching up after an outage.',
    'Starling also exposes the standard `process_*` and `nodejs_*` metrics of prom-client, which cover CPU time, memory, garbage collection and event loop lag.',
  );
}
