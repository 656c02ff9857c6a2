import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { startCluster } from '../support/cluster-process.ts';
import { checkErasure } from '../support/marked-site/check-erasure.ts';
import { startSiteServices } from '../support/marked-site/site.ts';
import { startStarling } from '../support/starling-process.ts';
import { ensureSiteKey } from '../../src/platform/disk/site-key-file.ts';
import { systemRandom } from '../../src/platform/random.ts';

test('an erasure under load leaves no deleted content in the files of any node or replica', async () => {
  const services = await startSiteServices();
  const cluster = await startCluster({ gateways: 1, actors: 2, projections: 1, 'nats-servers': 3 }, services.env);
  onTestFinished(async () => void (await cluster.stop()));

  // Clients use a second gateway, which has to discover the new log. `starling cluster` cannot configure its mail or identity provider.
  const gateway = await startStarling({
    dataDirectory: join(cluster.directory, 'gateway-2'),
    args: ['--roles', 'gateway', '--cores', '1'],
    env: {
      ...services.env,
      ...cluster.env,
      STARLING_SITE_KEY: await ensureSiteKey({ directory: cluster.directory }, systemRandom),
      STARLING_LOG_REPLICAS: '3',
      STARLING_MEDIA: join(cluster.directory, 'media'),
    },
  });
  onTestFinished(async () => void (await gateway.stop()));

  const { markers } = await checkErasure({ ...services, url: gateway.url, directory: cluster.directory });

  expect(markers.words('erased').filter((word) => `${cluster.output()}${gateway.output()}`.includes(word))).toEqual([]);
  expect(cluster.errors()).toEqual([]);
});
