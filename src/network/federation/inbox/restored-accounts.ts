import type { UserId } from '../../../events/ids.ts';
import { findActorById } from '../stores/actors/queries.ts';
import { domainMeasureOf } from '../stores/actors/store.ts';
import { applyMeasure } from '../stores/domains/enforce.ts';
import { listRestrictions } from '../delivery/ledger/queries.ts';
import { endIfUndone } from '../delivery/ledger/reversible.ts';
import type { Trigger } from '../delivery/outbox/publisher.ts';
import { remoteContext } from '../server/services.ts';
import { enqueueTasks, type Task } from '../delivery/tasks/task.ts';
import { reversibles } from './handlers.ts';
import { applyKeptBlocks } from '../stores/returns/kept-blocks.ts';

/** A suspended account accepts no commands, so what its user undid and whom they blocked in the meantime is applied afterwards. */
export const catchUpAccountTask: Task<UserId> = {
  name: 'catch up account',
  async run(services, userId) {
    // A moderator has lifted their own decision, but the account's server has not.
    const actor = await findActorById(services.database, userId);
    if (actor?.isSuspendedAtHome) return applyMeasure(services, userId, domainMeasureOf(services, actor));
    for (const reversible of reversibles)
      for (const subject of await listRestrictions(services.database, userId, reversible.kind)) {
        if (subject.isOn) await reversible.set(remoteContext(services, subject), subject.target, true);
        await endIfUndone(services, reversible, subject);
      }
  },
};

/** Someone whom a member had blocked or muted may have returned as a new account during the member's suspension. */
export const catchUpMemberTask: Task<UserId> = {
  name: 'catch up member',
  run: (services, userId) => applyKeptBlocks(services, 'member_id', userId),
};

export const catchUpWhenRestored: Trigger = ({ event, user }, services) =>
  event.type === 'AccountRestored'
    ? findActorById(services.database, user).then((actor) =>
        enqueueTasks(services, actor ? catchUpAccountTask : catchUpMemberTask, [{ input: user, host: user, userId: user }]),
      )
    : undefined;
