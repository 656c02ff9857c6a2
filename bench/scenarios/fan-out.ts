import { startChild } from '../calls.ts';
import type { Child } from '../calls.ts';
import type { FanOutCalls } from '../fan-out-process.ts';
import { ratioResult } from '../harness.ts';
import type { Result } from '../harness.ts';
import type { Testbed } from '../testbed.ts';

/** Compares delivering a post to all followers of the most followed user with a plain WebSocket broadcast. */
export async function measureFanOut(testbed: Testbed): Promise<readonly Result[]> {
  const { subscribers, rounds, fanOutPosts } = testbed.sizes;
  const child: Child<FanOutCalls> = startChild(new URL('../fan-out-process.ts', import.meta.url), { onProgress: testbed.progress });
  try {
    const measured = await child.call('measure', { subscribers, rounds, posts: fanOutPosts });
    const about = {
      scenario: 'fan-out',
      unit: 'deliveries/s',
      baselineDescription: 'bare ws broadcast with the same message size and socket count',
    };
    const count = subscribers.toLocaleString('en-US');
    return [
      ratioResult(
        { ...about, title: `post to ${count} subscribers, same document`, target: { kind: 'at least', value: 0.5 } },
        measured.map(({ baseline, same }) => ({ baseline, subject: same })),
      ),
      ratioResult(
        { ...about, title: `post to ${count} subscribers, all documents different`, target: { kind: 'at least', value: 0.12 } },
        measured.map(({ baseline, different }) => ({ baseline, subject: different })),
      ),
    ];
  } finally {
    await child.stop();
  }
}
