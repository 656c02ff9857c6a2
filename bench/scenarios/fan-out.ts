import { startChild, type Child } from '../calls.ts';
import type { FanOutCalls } from '../fan-out-process.ts';
import { atLeast, type Result } from '../harness.ts';
import { comparisonResult } from '../measure/results.ts';
import type { Testbed } from '../testbed.ts';

/** Compares delivering a post to all followers of the most followed user with a plain WebSocket broadcast. */
export async function measureFanOut(testbed: Testbed): Promise<readonly Result[]> {
  const { subscribers, schedule } = testbed.sizes;
  const child: Child<FanOutCalls> = startChild(new URL('../fan-out-process.ts', import.meta.url), { onProgress: testbed.progress });
  try {
    const measured = await child.call('measure', { subscribers, schedule });
    const about = {
      scenario: 'fan-out',
      unit: 'deliveries/s',
      baselineDescription: 'bare ws broadcast with the same message size and socket count',
    };
    const count = subscribers.toLocaleString('en-US');
    return [
      comparisonResult({ ...about, title: `post to ${count} subscribers, same document`, target: atLeast(0.5) }, measured.same),
      comparisonResult(
        { ...about, title: `post to ${count} subscribers, all documents different`, target: atLeast(0.12) },
        measured.different,
      ),
    ];
  } finally {
    await child.stop();
  }
}
