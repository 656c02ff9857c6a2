import { expect, onTestFinished, test } from 'vitest';
import { checkIntervalMs } from '../../src/operations/erase/scheduler.ts';
import { startErasingNode } from '../support/erasure/erasing-node.ts';
import { beginScenario } from '../support/erasure/scenario.ts';
import { findMarkers, markerFor } from '../support/find-markers.ts';
import { freshData } from '../support/fresh-data.ts';
import { clockSetTo } from '../support/released-version.ts';
import { skipInterval, withSkippableInterval } from '../support/skip-interval.ts';
import { signUp } from '../support/user-client.ts';
import { eventually } from '../support/wait-for.ts';

test('a server with workers erases on schedule after a crash, and honors the grace period', async () => {
  const node = await startErasingNode({ dataDirectory: await freshData('schedule'), env: { STARLING_CORES: '4' } });
  onTestFinished(() => node.remove());
  // A writer's retry would arrive a week late, when its command id has expired.
  const scenario = await beginScenario(node, { writeTo: [] });
  expect(await node.interrupt('checking the copy', () => node.process.kill())).toMatchObject({ code: 'CONNECTION_LOST' });

  const [weekMs, recent] = [7 * 24 * 3_600_000, markerFor('within the grace period')];
  await node.restart(withSkippableInterval(checkIntervalMs, clockSetTo(Date.now() + weekMs)));
  const [ada] = await signUp(node.process.url, 'ada');
  expect(await ada.act('deletePost', `id: "${(await ada.post(recent)).id}"`)).toBeUndefined();
  expect(await node.status()).toMatchObject({ lastRun: null, runningSince: null });

  skipInterval(node.process);
  const { deletedBy } = await eventually(async () => (await node.status()).lastRun, 'the scheduled erasure has completed', 50_000, 250);
  await scenario.expectErased();
  expect(await findMarkers([node.dataDirectory], [recent])).toHaveProperty(recent);
  expect(Date.parse((await node.status()).nextRunAt!)).toBeGreaterThan(Date.parse(deletedBy) + weekMs);
});
