import { waitForLogTail } from '../../model/read-your-writes.ts';
import type { Context } from '../../model/context.ts';
import { findLink } from '../../identity/email/links.ts';

export const mail = {
  Query: {
    sendsMail: (_: unknown, __: unknown, { services }: Context) => services.mail.on,

    async accountLink(_: unknown, { token }: { token: string }, { services }: Context) {
      await waitForLogTail(services);
      const link = await findLink(services, token);
      if (link === undefined || link.outdated) return null;
      return { purpose: link.purpose.toUpperCase(), handle: link.handle, address: link.recipient?.address };
    },
  },
};
