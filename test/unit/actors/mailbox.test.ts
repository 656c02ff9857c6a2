import { fc } from '../../support/fast-check.ts';
import { expect, test } from 'vitest';
import type { CommandReply } from '../../../src/actors/messages.ts';
import { Mailbox } from '../../../src/actors/runtime/mailbox.ts';
import { pendingCommands } from '../../../src/actors/runtime/pending-command.ts';
import type { CommandId } from '../../../src/events/ids.ts';
import { ann, bob, registerAnn } from '../../support/given.ts';

test('a mailbox is a bounded queue', async () => {
  await fc.assert(
    fc.property(fc.array(fc.boolean(), { maxLength: 500, size: 'max' }), fc.integer({ min: 1, max: 100 }), (steps, sizeMax) => {
      const mailbox = new Mailbox<{ n: number }>();
      const plain: { n: number }[] = [];
      for (const [n, put] of steps.entries()) {
        const hasCapacity = plain.length < sizeMax;
        const outcome = put ? mailbox.offer({ n }, sizeMax) : mailbox.take();
        if (put && hasCapacity) plain.push({ n });
        expect(outcome).toEqual(put ? hasCapacity : plain.shift());
        expect(mailbox.size).toBe(plain.length);
      }
    }),
    { numRuns: 40 },
  );
});

test('commands from one message get one combined reply, and only the first reply to each counts', () => {
  const [registered, followed] = [registerAnn, { type: 'FollowUser', followeeId: bob } as const].map((command, n) => ({
    userId: ann,
    commandId: `c${n}` as CommandId,
    clientChose: false,
    deadline: { monotonicMs: 0, wallMs: 0 },
    command,
  }));
  const sent: (readonly CommandReply[])[] = [];
  const [first, second] = pendingCommands([registered!, followed!], (replies) => sent.push(replies));
  first!.reply({ outcome: 'rejected', rejection: 'handle-taken' });
  first!.reply({ outcome: 'unknown' });
  expect(sent).toEqual([]);
  second!.reply({ outcome: 'unknown' });
  second!.reply({ outcome: 'unknown' });
  expect(sent).toEqual([[{ outcome: 'rejected', rejection: 'handle-taken' }, { outcome: 'unknown' }]]);
});
