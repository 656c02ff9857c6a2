import { userIdOf } from '../../events/ids.ts';
import { pageRange } from '../../gateway/connections.ts';
import { badUserInput } from '../../gateway/errors.ts';
import { limits } from '../../limits.ts';
import { parseLine } from '../about/typed-text.ts';
import { explainAppendFailure } from '../about/api.ts';
import type { Context } from '../context.ts';
import { admitModerator, admitOperator } from '../moderation/roles.ts';
import { checkStorable, refused } from '../payloads.ts';
import type { Payload } from '../payloads.ts';
import { listApplications, markApproved, markRefused, removeApplication } from './applications.ts';
import { createInvitation, endInvitation, isInvited, linkOf, listInvitations } from './invitations.ts';
import type { Invitation, WantedInvitation } from './invitations.ts';
import { openAccount } from './join.ts';
import { tellOfApproval } from './mails.ts';
import { register } from './register.ts';
import { readWay } from './ways.ts';
import type { Way } from './ways.ts';

const done: Payload = { userErrors: [] };

export const joining = {
  Query: {
    invitationValid: async (_: unknown, { code }: { code: string }, { services }: Context) =>
      (await readWay(services.database)) !== 'CLOSED' && isInvited(services, code, null),

    async invitations(_: unknown, __: unknown, context: Context) {
      await admitModerator(context);
      return listInvitations(context.services);
    },

    async applications(_: unknown, { first }: { first: number | null }, context: Context) {
      await admitModerator(context);
      return listApplications(context.services, pageRange({ first }, 'applications', context.services.logId).count);
    },
  },

  Mutation: {
    register,

    async setJoining(_: unknown, { way }: { way: Way }, context: Context): Promise<Payload> {
      admitOperator(context);
      await context.services.registrationMode.set(way).catch(explainAppendFailure);
      return done;
    },

    async createInvitation(_: unknown, { input: { uses, days, note } }: { input: WantedInvitation }, context: Context) {
      await admitModerator(context);
      if (uses < 1 || uses > limits.invitationUsesMax) throw badUserInput(`"uses" is a number from 1 to ${limits.invitationUsesMax}.`);
      if (days < 1 || days > limits.invitationDaysMax) throw badUserInput(`"days" is a number from 1 to ${limits.invitationDaysMax}.`);
      const wanted = { uses, days, note: parseLine(note, 'note', limits.siteNameLengthMax) };
      return { ...done, invitation: await createInvitation(context.services, wanted) };
    },

    async endInvitation(_: unknown, { code }: { code: string }, context: Context): Promise<Payload> {
      await admitModerator(context);
      await endInvitation(context.services, code);
      return done;
    },

    async approveApplication(_: unknown, { id }: { id: string }, context: Context): Promise<Payload> {
      const { services } = context;
      await admitModerator(context);
      checkStorable(id, 'id');
      const application = await markApproved(services, id);
      if (application === undefined) return refused('application-not-found', 'id');
      const userId = userIdOf(application.handle, services.namespace);
      // The handle may have been named as an operator's since. With the id, a second approval has no second effect.
      const joined = services.operators.reserve(userId)
        ? { refusal: refused('handle-taken') }
        : await openAccount(context, userId, application.command, id);
      const isFirst = await removeApplication(services, id);
      if ('refusal' in joined) return joined.refusal;
      if (isFirst) await tellOfApproval(services, userId, application);
      return done;
    },

    async refuseApplication(_: unknown, { id }: { id: string }, context: Context): Promise<Payload> {
      await admitModerator(context);
      checkStorable(id, 'id');
      return (await markRefused(context.services, id)) ? done : refused('application-not-found', 'id');
    },
  },

  About: {
    joining: (_: unknown, __: unknown, { services }: Context) => readWay(services.database),
  },

  Invitation: {
    url: (invitation: Invitation, _: unknown, { asker }: Context) => linkOf(invitation, asker.publicUrl),
  },
};
