import { afterAll, beforeAll, beforeEach, describe } from 'vitest';
import { systemClock } from '../../src/platform/clock.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { createLocalTransport } from '../../src/transport/local-transport.ts';
import { connectNats } from '../../src/transport/nats-transport.ts';
import { startNatsServer, natsMissing, type NatsServer } from '../support/nats-server.ts';
import { transportContract } from './transport-contract.ts';

transportContract('LocalTransport', () => {
  const transport = createLocalTransport({ clock: systemClock, logger: silentLogger });
  return Promise.resolve({ transports: [transport, transport], close: () => transport.close() });
});

describe('over a real server', () => {
  let server: NatsServer;
  beforeAll(async () => {
    if (!natsMissing) server = await startNatsServer();
  });
  afterAll(() => server?.remove());
  beforeEach(({ skip }) => skip(natsMissing !== undefined, natsMissing));

  transportContract('NatsTransport', async () => {
    const connected = () =>
      connectNats({ servers: [server.url], name: 'contract', clock: systemClock, random: systemRandom, logger: silentLogger });
    const here = await connected();
    const there = await connected();
    return {
      transports: [here, there],
      async close() {
        await here.close();
        await there.close();
      },
    };
  });
});
