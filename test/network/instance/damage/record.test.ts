import { expect, onTestFinished, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { logDamage } from '../../../../src/network/instance/damage/damage.ts';
import { noteDamage, noteLogRepaired } from '../../../../src/network/instance/damage/notes.ts';
import { reportDamage } from '../../../../src/network/instance/damage/record.ts';
import { LogCorrupt, LogEndLost } from '../../../../src/events/event-log.ts';
import { createShutdownStack } from '../../../../src/node/shutdown-stack.ts';
import { watchDamage } from '../../../../src/node/watch-damage.ts';
import { createMetrics } from '../../../../src/platform/metrics.ts';
import { startWholeSystem } from '../../../support/whole-system.ts';

test('a node without a database records damage through another node, and the record is bounded', { tags: 'journey' }, async () => {
  const { node, stop } = await startWholeSystem();
  onTestFinished(stop);
  const known = async () => (await node.damage.read()).map(({ subject }) => subject);
  const stack = createShutdownStack(node.logger);
  const ports = { ...node, database: undefined, bareTransport: node.transport, metrics: createMetrics() };
  const actorNode = await watchDamage(node).start(ports, stack);
  actorNode.observe(new LogEndLost(9, 8));
  actorNode.observe(new LogCorrupt('commit 3: is truncated'));
  await stack.stop();
  expect(await known()).toEqual(['commit 3']);

  await reportDamage(
    node.readSide!.database,
    Array.from({ length: 500 }, (_, index) => logDamage(`commit ${index + 4}: is truncated`)),
  );
  expect(await actorNode.read()).toHaveLength(limits.damagePerPartMax);

  await noteDamage(node.directory.path, [logDamage('commit 1: is truncated')]);
  await noteLogRepaired(node.directory.path, { now: () => node.clock.now() + 1_000 });
  await noteDamage(node.directory.path, [logDamage('commit 2: is truncated')]);
  expect(await known()).toEqual(['commit 2']);
});
