import { join } from 'node:path';
import { Site } from '../test/support/growth/site.ts';
import { serveCalls } from './calls.ts';
import { TimedClient, type Timing } from './operations/client.ts';
import { sendReads } from './operations/reads.ts';
import { fillSite } from './operations/site.ts';
import { sendWrites } from './operations/writes.ts';

// One site of the scenario `operations`, and its client.

let site: Site | undefined;

const handlers = {
  fill: ({ folder, size }: { folder: string; size: number }): Promise<void> =>
    fillSite((site = new Site(join(folder, 'data'))), folder, size),

  async round(part: 'reads' | 'writes'): Promise<readonly Timing[]> {
    const client = new TimedClient(site!);
    await (part === 'reads' ? sendReads : sendWrites)(client);
    return client.timings;
  },
};
export type OperationCalls = typeof handlers;

serveCalls(handlers, async () => site?.stop());
