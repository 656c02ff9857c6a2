import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, beforeEach } from 'vitest';
import { silentLogger, type Logger } from '../../../src/platform/logger.ts';
import { gql, gqlResponse } from '../../support/graphql-client.ts';
import { serverKey } from '../../support/server-api.ts';
import { clientOf } from '../../support/system-client.ts';
import { signUp, type UserClient } from '../../support/user-client.ts';
import { eventually } from '../../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../../support/whole-system.ts';
import { probe } from './probe.ts';

export const probePath = fileURLToPath(new URL('probe.ts', import.meta.url));

/** Runs a system with the probe extension and two users for the tests of a file. `logged` has the errors of the current test. */
export function useProbeSystem() {
  const site = {} as { system: WholeSystem; ada: UserClient; bob: UserClient };
  const logged: object[] = [];
  const logger: Logger = { ...silentLogger, child: () => logger, error: (fields, message) => void logged.push({ ...fields, message }) };
  const client = clientOf(() => site.system);

  beforeAll(async () => {
    site.system = await startWholeSystem({ extension: probePath, serverKeys: serverKey, secondGateway: true, logger });
    [site.ada, site.bob] = await signUp(site.system.urls[0], 'ada', 'bob');
    for (const url of site.system.urls) await eventually(() => gql(url, '{ user(handle: "ada") { extNotes } }'), 'the tables are built');
  });
  beforeEach(() => () => {
    probe.resolve = probe.beforePost = probe.feed = undefined;
    logged.length = 0;
  });
  afterAll(() => site.system?.stop());

  return { ...client, site, logged, respond: (document: string, token?: string) => gqlResponse(client.url(), document, {}, token) };
}
