import { expect, test } from 'vitest';
import { AppendOutcomeUnknown } from '../../../src/events/event-log.ts';
import { createMemoryTracer } from '../../support/memory-tracer.ts';
import { newTrace } from '../../support/trace-collector.ts';
import { startNode } from './actor-node.ts';

const { tracer, find } = createMemoryTracer();

test('commands that share an append each get its span, with their own commit', async () => {
  const node = await startNode({ tracer });
  const ada = await node.register('ada');
  const traces = [undefined, newTrace(), newTrace({ sampled: false }), newTrace()];
  await Promise.all(traces.map((trace, index) => node.send(ada, { type: 'FollowUser', followeeId: node.userOf(`user${index}`) }, trace)));
  expect(find(traces[1]!, 'append')).toMatchObject([{ 'starling.commit': 3, 'starling.batch.commits': 4 }]);
  expect(find(traces[2]!, 'append')).toEqual([]);
  expect(find(traces[3]!, 'append')).toMatchObject([{ 'starling.commit': 5, 'starling.batch.commits': 4 }]);
  expect(JSON.stringify(await node.commitsOf(ada))).not.toContain(traces[1]!.traceId);
});

test('a concurrent retry has the original commit and no append', async () => {
  const node = await startNode({ tracer });
  const ada = await node.register('ada');
  const [first, retry] = [newTrace(), newTrace()];
  await Promise.all(
    [first, retry].map((trace) => node.send(ada, { type: 'FollowUser', followeeId: node.userOf('bob') }, { ...trace, commandId: 'same' })),
  );
  expect(find(first, 'append')).toHaveLength(1);
  expect(find(retry, 'append')).toEqual([]);
  expect(find(retry, 'actor FollowUser')).toMatchObject([{ 'starling.commit': 2, 'starling.command.repeated': true }]);
});

test('a failed append shows its code, the reload and the second attempt', async () => {
  const failures: Error[] = [];
  const node = await startNode({
    tracer,
    wrapLog: (log) => ({ ...log, append: (...args) => (failures.length > 0 ? Promise.reject(failures.pop()) : log.append(...args)) }),
  });
  const [ada, trace] = [await node.register('ada'), newTrace()];
  failures.push(new AppendOutcomeUnknown('no reply'));
  await node.send(ada, { type: 'FollowUser', followeeId: node.userOf('bob') }, trace);
  expect(find(trace, 'append')).toMatchObject([{ 'error.type': 'APPEND_OUTCOME_UNKNOWN' }, { 'starling.commit': 2 }]);
  expect(find(trace, 'load state')).toHaveLength(1);
});
