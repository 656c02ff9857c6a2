import { parse } from 'yaml';
import { readPage } from '../page-links.ts';

type Settings = Readonly<Record<string, unknown>>;

interface Values {
  readonly config: { merge: Settings; cluster: { replicas: number; merge: Settings }; jetstream: { merge: Settings } };
  readonly container: { image: { tag: string }; env: Record<string, string | Settings>; merge: Settings };
  readonly podTemplate: { merge: { spec: Settings } };
}

const { config, container, podTemplate } = parse(readPage('deploy/kubernetes/cluster/nats-values.yaml')) as Values;

export const natsImage = `nats:${container.image.tag}`;

const settings = {
  ...config.merge,
  server_name: '<< $POD_NAME >>',
  http_port: 8222,
  cluster: { name: 'nats', port: 6222, no_advertise: true, ...config.cluster.merge },
  jetstream: { store_dir: '/data', ...config.jetstream.merge },
};
const labels = { app: 'nats' };

const server = {
  name: 'nats',
  image: natsImage,
  args: ['--config', '/config/nats.conf'],
  env: [
    { name: 'POD_NAME', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
    ...Object.entries(container.env)
      .toSorted(([a], [b]) => a.localeCompare(b))
      .map(([name, value]) => (typeof value === 'string' ? { name, value } : { name, ...value })),
  ],
  startupProbe: { httpGet: { path: '/healthz', port: 8222 }, periodSeconds: 1, failureThreshold: 300 },
  volumeMounts: [
    { name: 'config', mountPath: '/config' },
    { name: 'data', mountPath: '/data' },
  ],
  ...container.merge,
};

/** A stand-in for the NATS project's Helm chart, which would have to be downloaded. It applies nats-values.yaml as the chart does. */
export const natsObjects: readonly object[] = [
  {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'nats' },
    data: { 'nats.conf': JSON.stringify(settings, null, 2).replaceAll(/"<< (.+?) >>"/g, '$1') },
  },
  {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'nats-headless' },
    spec: { clusterIP: 'None', publishNotReadyAddresses: true, selector: labels },
  },
  {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name: 'nats' },
    spec: {
      serviceName: 'nats-headless',
      podManagementPolicy: 'Parallel',
      replicas: config.cluster.replicas,
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: { ...podTemplate.merge.spec, containers: [server], volumes: [{ name: 'config', configMap: { name: 'nats' } }] },
      },
      volumeClaimTemplates: [
        { metadata: { name: 'data' }, spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } } },
      ],
    },
  },
];
