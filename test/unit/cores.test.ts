import { expect, test } from 'vitest';
import { readConfig } from '../../src/config/config.ts';
import { describePlan, planProcesses } from '../../src/node/cores/plan.ts';

const configOf = (flags: Parameters<typeof readConfig>[0]) => readConfig(flags, {});
const database = 'postgresql://starling@127.0.0.1/starling';

test('uses one process for up to two cores, and separate gateway processes for more', () => {
  const gateways = [undefined, '1', '2', '3', '4', '8', '128'].map((cores) => planProcesses(configOf({ cores }))?.gateways);
  expect(gateways).toEqual([undefined, undefined, undefined, 2, 2, 4, 8]);
  expect(() => configOf({ cores: '0' })).toThrow('--cores: "0" is not a valid number of cores');
  expect(() => planProcesses(configOf({ cores: '4', nats: 'nats://127.0.0.1:4222' }))).toThrow('start more nodes');
});

test('keeps all processes together within the PostgreSQL connection limit', () => {
  const usedBy = (flags: Parameters<typeof readConfig>[0]) => {
    const { gateways, connections } = planProcesses(configOf({ cores: '128', ...flags }))!;
    return connections.main + connections.projections + gateways * connections.gateway;
  };
  for (let all = 16; all < 100; all++) expect(usedBy({ databaseConnections: String(all) })).toBeLessThanOrEqual(all);
  expect([usedBy({}), usedBy({ database })]).toEqual([80, 16]);
  expect(describePlan(configOf({ cores: '4', database }))).toContain('2 gateways need --database-connections 24');
  expect(describePlan(configOf({ cores: '4', databaseConnections: '10' }))).toContain('one process');
});
