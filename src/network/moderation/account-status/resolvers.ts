import { hash } from 'node:crypto';
import type { UserId } from '../../../events/ids.ts';
import { sendCommand, viewerOf } from '../../../gateway/context.ts';
import { apiError } from '../../../gateway/errors.ts';
import { limits } from '../../../config/limits.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import type { Context } from '../../model/context.ts';
import { live } from '../../model/live-schema.ts';
import { payloadOf, refused } from '../../model/payloads.ts';
import { findAccount } from '../decisions/accounts.ts';
import type { ModeratedAccount } from '../decisions/accounts.ts';
import { parseDecisionId } from '../decisions/events.ts';
import { requireWords } from '../decisions/input.ts';
import { isShownToUser, readNotices, readUnreadNotices } from '../record/queries.ts';
import { notifyStaff } from '../decisions/notify.ts';

// What people read of moderation, and answer. The suspended have no session, so nothing else needs to keep them out: a log-in gives them a *pass*,
// which only this file takes.

type Input<Fields> = { readonly input: { readonly commandId?: string | null } & Readonly<Fields> };

/** SQL of the places of all that the user `$1` is told. */
const news = `(select place from ${live}.mod_record entry where user_id = $1 and ${isShownToUser} and kind <> 'APPEAL'
  union all select closed_place from ${live}.reports where reporter_id = $1 and closed_place is not null) news`;

export const standing = {
  Query: {
    async standing(_: unknown, { pass }: { pass?: string | null }, context: Context) {
      const person = await findAccount(context.services.database, await whoAsks(pass, context));
      if (person === undefined) throw apiError('UNAUTHENTICATED');
      return person;
    },

    unreadStanding: countUnread,
  },

  Subscription: {
    standingChanges(_: unknown, __: unknown, context: Context) {
      const [viewerId, { liveUpdates, accountStatusWatchers }] = [viewerOf(context), context.services];
      return liveUpdates.watch('standingChanges', accountStatusWatchers, (stream, position) =>
        accountStatusWatchers.join(viewerId, stream, position),
      );
    },
  },

  StandingChange: { unread: countUnread },

  Mutation: {
    async appeal(_: unknown, { input }: Input<{ decisionId: string; words: string; pass?: string | null }>, context: Context) {
      const userId = await whoAsks(input.pass, context);
      const [decisionId, words] = [parseDecisionId(input.decisionId), requireWords(input.words)];
      if (decisionId === undefined) return refused('cannot-appeal', 'input', 'decisionId');
      const result = await sendCommand(context, { type: 'Appeal', decisionId, words }, input.commandId, userId);
      if (result.accepted && !result.repeated) await notifyStaff(context.services, 'An appeal is waiting.', [userId]);
      return payloadOf(result, 'decisionId');
    },

    async deleteSuspendedAccount(_: unknown, { input }: Input<{ pass: string }>, context: Context) {
      const userId = await whoAsks(input.pass, context);
      return payloadOf(await sendCommand(context, { type: 'DeleteSuspendedAccount' }, input.commandId, userId), 'pass');
    },

    async markStandingRead(_: unknown, __: unknown, context: Context) {
      await context.services.database.query({
        text: `insert into starling.standing_marks select $1::uuid, max(place) from ${news} having count(*) > 0
          on conflict (user_id) do update set place = excluded.place`,
        values: [viewerOf(context)],
      });
      return { userErrors: [] };
    },
  },

  Standing: {
    history: ({ id }: ModeratedAccount, _: unknown, { services }: Context) => readNotices(services.database, id),
    unread: ({ id }: ModeratedAccount, _: unknown, { services }: Context) => readUnreadNotices(services.database, id),
    reports: ({ id }: ModeratedAccount, _: unknown, { services }: Context) =>
      services.database.query({
        text: `select reports.id, reported_at::float8 as at, handle, reason, outcome from ${live}.reports join ${live}.users on users.id = user_id
          where reporter_id = $1 order by coalesce(closed_place, reports.place) desc limit ${limits.pageSizeMax}`,
        values: [id],
      }),
  },

  SessionPayload: {
    async pass({ suspendedId }: { suspendedId?: UserId }, _: unknown, { services }: Context) {
      if (suspendedId === undefined) return null;
      const pass = Buffer.from(services.random.bytes(32)).toString('base64url');
      await services.database.query({
        text: `insert into starling.passes select id, $2, sessions_from, now() + interval '1 hour' from ${live}.users where id = $1
          on conflict (user_id) do update set hash = excluded.hash, place = excluded.place, until = excluded.until`,
        values: [suspendedId, hash('sha256', pass)],
      });
      return pass;
    },
  },
};

async function countUnread(_: unknown, __: unknown, context: Context): Promise<number> {
  const [found] = await context.services.database.query<{ count: number }>({
    name: 'unread-standing',
    text: `select count(*)::int from ${news} where place > coalesce((select place from starling.standing_marks where user_id = $1), 0)`,
    values: [viewerOf(context)],
  });
  return found!.count;
}

/** A pass ends with the suspension, and with all that ends sessions. @throws UNAUTHENTICATED */
async function whoAsks(pass: string | null | undefined, context: Context): Promise<UserId> {
  await waitForLogTail(context.services);
  if (pass == null) return viewerOf(context);
  const [found] = await context.services.database.query<{ id: UserId }>({
    text: `select id from starling.passes join ${live}.absences using (user_id) join ${live}.users on id = user_id
      where hash = $1 and until > now() and passes.place = sessions_from and state = 'suspended'`,
    values: [hash('sha256', pass)],
  });
  if (found === undefined) throw apiError('UNAUTHENTICATED', 'This pass has ended. Log in again.');
  return found.id;
}
