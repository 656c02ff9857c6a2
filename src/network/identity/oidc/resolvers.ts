import { placeText } from '../../../events/position.ts';
import { sendCommand, viewerOf } from '../../../gateway/context.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import { limits } from '../../../config/limits.ts';
import { parseUrl } from '../../../text/parse-url.ts';
import { challengesOf, newSecret } from '../accounts/challenges.ts';
import { parseName } from '../accounts/names.ts';
import { readHandle } from '../../model/lookups.ts';
import { sendSecurityNotice } from '../accounts/security-notices.ts';
import { demandProof, noteProof } from '../accounts/proof.ts';
import { findCredentials } from '../accounts/queries.ts';
import { letIn, signIn } from '../accounts/sessions-resolvers.ts';
import type { WaysIn } from '../accounts/ways-in-resolvers.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import type { Context } from '../../model/context.ts';
import { findApplicationState } from '../registration/applications.ts';
import { payloadOf, refused } from '../../model/payloads.ts';
import { joinWithIdentity, linkIdentity } from './assign.ts';
import { currentOwner } from './ownership.ts';
import { nameFor, proposeHandle } from './proposal.ts';
import type { Flow } from './provider.ts';
import { findLinkState } from './table.ts';

// A flow begins with a ticket, which stays in the browser and is in no address. The provider's answer counts only together with it: so neither
// does a leaked answer log anybody in, nor can one be slipped to somebody else.

interface Begin {
  readonly input: { readonly redirectUri?: string | null };
}
interface Answered {
  readonly input: { readonly ticket: string; readonly answer: string };
}
interface JoinInput {
  readonly ticket: string;
  readonly handle: string;
  readonly name?: string | null;
  readonly invitation?: string | null;
  readonly reason?: string | null;
}

type Purpose = 'login' | 'link' | 'proof';

const redirectUriLengthMax = 500;
const newcomers = challengesOf<{ identity: string }>('newcomer');

export const identities = {
  Query: { identityProvider: (_: unknown, __: unknown, { services }: Context) => services.provider?.name },
  WaysIn: {
    provider: async ({ userId }: WaysIn, _: unknown, { services }: Context) =>
      (await findLinkState(services.database, userId)) === 'linked',
  },

  Mutation: {
    beginProviderLogin: (_: unknown, args: Begin, context: Context) => begin('login', args, context),
    beginProviderLink: async (_: unknown, args: Begin, context: Context) => (await demandProof(context)) ?? begin('link', args, context),
    beginProviderProof: (_: unknown, args: Begin, context: Context) => begin('proof', args, context),

    async loginByProvider(_: unknown, args: Answered, context: Context) {
      const { services } = context;
      const person = await finish('login', args, context);
      if ('userErrors' in person) return person;
      const { owner, identity, logoutUrl } = person;
      const credentials = owner && (await findCredentials(services.database, owner, 'id'));
      // Otherwise logging in through an old session at the provider would get around reauthentication.
      const provedAt = person.authenticatedAt && Math.min(person.authenticatedAt, services.clock.now());
      if (credentials) return { ...(await letIn(context, credentials, provedAt)), logoutUrl };
      const application = await findApplicationState(services, identity);
      const claims = await person.claims();
      const [ticket, handle] = await Promise.all([newcomers.make(context, { identity }), proposeHandle(services, claims)]);
      return {
        newcomer: { ticket, handle, name: nameFor(claims), admitted: services.provider!.admitsAll, application },
        logoutUrl,
        userErrors: [],
      };
    },

    async joinByProvider(_: unknown, { input }: { input: JoinInput }, context: Context) {
      const identity = (await newcomers.peek(context, input.ticket))?.identity;
      if (identity === undefined) return refused('login-expired');
      const handle = readHandle(input.handle);
      if (handle === undefined) return refused('handle-invalid', 'input', 'handle');
      const name = parseName(input.name ?? '') ?? handle;
      const joined = await joinWithIdentity(context, identity, { ...input, handle, name });
      if ('refusal' in joined) return joined.refusal;
      await newcomers.take(context, input.ticket);
      return { ...payloadOf(joined.result, 'handle'), ...signIn(context, joined.userId, placeText(joined.result.position)) };
    },

    async linkProvider(_: unknown, args: Answered, context: Context) {
      const person = await finish('link', args, context);
      return 'userErrors' in person ? person : linkIdentity(context, person.identity);
    },

    async unlinkProvider(_: unknown, __: unknown, context: Context) {
      const refusal = await demandProof(context);
      if (refusal) return refusal;
      await waitForLogTail(context.services);
      const wasLinked = (await findLinkState(context.services.database, viewerOf(context))) === 'linked';
      const result = await sendCommand(context, { type: 'UnlinkIdentity' }, null);
      if (result.accepted && wasLinked) await sendSecurityNotice(context.services, viewerOf(context), { kind: 'method-removed' });
      return result.accepted ? { userErrors: [] } : refused(result.rejection);
    },

    async proveByProvider(_: unknown, args: Answered, context: Context) {
      const person = await finish('proof', args, context);
      if ('userErrors' in person) return person;
      return person.owner === context.viewerId ? noteProof(context) : refused('provider-refused');
    },
  },
};

async function begin(purpose: Purpose, { input }: Begin, context: Context) {
  const flows = flowsOf(purpose, context);
  const { provider } = context.services;
  if (provider === undefined) return refused('no-provider');
  const site = context.clientInfo.publicUrl;
  const redirectUri = parseRedirectUri(input.redirectUri ?? `${site}/provider`, [new URL(site).origin, ...provider.origins]);
  const flow: Flow = {
    redirectUri,
    state: newSecret(context),
    nonce: newSecret(context),
    verifier: newSecret(context),
    ...(purpose === 'proof' && { maxAge: limits.providerAuthenticationAgeMs / 1_000 }),
  };
  return { url: await provider.urlOf(flow, purpose !== 'login'), ticket: await flows.make(context, flow), userErrors: [] };
}

/** Who it is, or the refusal. */
async function finish(purpose: Purpose, { input }: Answered, context: Context) {
  // First, since a provider that sees a code twice takes back what it gave for it.
  const flow = await flowsOf(purpose, context).take(context, input.ticket);
  if (flow === undefined) return refused('login-expired');
  const person = await context.services.provider?.personOf(flow, input.answer);
  return person ? { ...person, owner: await currentOwner(context.services, person.identity) } : refused('provider-refused');
}

/** What a session has begun, no other can finish. @throws UNAUTHENTICATED */
function flowsOf(purpose: Purpose, context: Context) {
  return challengesOf<Flow>(purpose === 'login' ? 'provider' : `provider-${purpose}-${viewerOf(context)}-${context.session!.sessionId}`);
}

function parseRedirectUri(text: string, origins: readonly string[]): string {
  const url = text.length <= redirectUriLengthMax && !/[?#]/.test(text) ? parseUrl(text) : undefined;
  if (url && (origins.includes('*') || origins.includes(`${url.protocol}//${url.host}`))) return url.href;
  throw badUserInput('"redirectUri" is a page without "?" and "#", of this site or of an origin that --origins names.');
}
