import { demandProof } from '../accounts/proof.ts';
import { sendSecurityNotice } from '../accounts/security-notices.ts';
import type { Context } from '../../model/context.ts';
import { makeCode } from './codes.ts';
import { answerUrl, parseRequest } from './request.ts';
import type { AppRequest } from './request.ts';

/** For the page on which people allow an app. */
export const oauth = {
  Query: {
    appRequest: (_: unknown, { query }: { query: string }, context: Context) => parseRequest(context, query),
  },

  AppRequest: {
    refusalUrl: (request: AppRequest) => answerUrl(request, 'error=access_denied'),
  },

  Mutation: {
    async allowApp(_: unknown, { input }: { input: { query: string } }, context: Context) {
      // Otherwise a stolen token could be made into one that never expires.
      const refusal = await demandProof(context);
      if (refusal) return refusal;
      const request = await parseRequest(context, input.query);
      const code = await makeCode(context, request);
      await sendSecurityNotice(context.services, context.session!.userId, { kind: 'app-authorized', app: request.app.name });
      return { code, url: answerUrl(request, `code=${code}`), userErrors: [] };
    },
  },
};
