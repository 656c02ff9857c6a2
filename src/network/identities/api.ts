import { placeText } from '../../events/position.ts';
import { sendCommand, viewerOf } from '../../gateway/context.ts';
import { badUserInput } from '../../gateway/errors.ts';
import { parseUrl } from '../../words/parse-url.ts';
import { challengesOf, newSecret } from '../accounts/challenges.ts';
import { parseName, readHandle } from '../accounts/names.ts';
import { tellOfNewWayIn } from '../accounts/new-way-in.ts';
import { demandProof, noteProof } from '../accounts/proof.ts';
import { findCredentials } from '../accounts/queries.ts';
import { letIn, signIn } from '../accounts/sessions-api.ts';
import type { WaysIn } from '../accounts/ways-in-api.ts';
import { noPassword } from '../accounts/ways-in.ts';
import { waitForLogTail } from '../context.ts';
import type { Context } from '../context.ts';
import { join } from '../joining/join.ts';
import { payloadOf, refused } from '../payloads.ts';
import { nameFor, proposeHandle } from './proposal.ts';
import type { Flow } from './provider.ts';
import { findApplicationState, findOwner, isLinked } from './table.ts';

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
  WaysIn: { provider: ({ userId }: WaysIn, _: unknown, { services }: Context) => isLinked(services.database, userId) },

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
      if (credentials) return { ...(await letIn(context, credentials)), logoutUrl };
      const application = await findApplicationState(services.database, identity, services.clock.now());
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
      if (await ownerOf(context, identity)) return refused('identity-taken');
      const handle = readHandle(input.handle);
      if (handle === undefined) return refused('handle-invalid', 'input', 'handle');
      const name = parseName(input.name ?? '') ?? handle;
      const joined = await join(context, {
        handle,
        name,
        invitation: input.invitation,
        reason: input.reason,
        admitted: context.services.provider?.admitsAll ?? false,
        command: async () => ({ type: 'RegisterUser', handle, name, passwordHash: noPassword, identity }),
        hasSent: async ({ command }) => command.identity === identity,
      });
      if ('refusal' in joined) return joined.refusal;
      await newcomers.take(context, input.ticket);
      return { ...payloadOf(joined.result, 'handle'), ...signIn(context, joined.userId, placeText(joined.result.position)) };
    },

    async linkProvider(_: unknown, args: Answered, context: Context) {
      const person = await finish('link', args, context);
      if ('userErrors' in person) return person;
      if (person.owner) return person.owner === context.viewerId ? { userErrors: [] } : refused('identity-taken');
      const result = await sendCommand(context, { type: 'LinkIdentity', identity: person.identity }, null);
      if (result.accepted) await tellOfNewWayIn(context);
      return payloadOf(result, 'answer');
    },

    async unlinkProvider(_: unknown, __: unknown, context: Context) {
      const refusal = await demandProof(context);
      if (refusal) return refusal;
      const result = await sendCommand(context, { type: 'UnlinkIdentity' }, null);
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
  const site = context.asker.publicUrl;
  const redirectUri = parseRedirectUri(input.redirectUri ?? `${site}/provider`, [new URL(site).origin, ...provider.origins]);
  const flow = { redirectUri, state: newSecret(context), nonce: newSecret(context), verifier: newSecret(context) };
  return { url: await provider.urlOf(flow, purpose !== 'login'), ticket: await flows.make(context, flow), userErrors: [] };
}

/** Who it is, or the refusal. */
async function finish(purpose: Purpose, { input }: Answered, context: Context) {
  // First, since a provider that sees a code twice takes back what it gave for it.
  const flow = await flowsOf(purpose, context).take(context, input.ticket);
  if (flow === undefined) return refused('login-expired');
  const person = await context.services.provider?.personOf(flow, input.answer);
  return person ? { ...person, owner: await ownerOf(context, person.identity) } : refused('provider-refused');
}

/** What a session has begun, no other can finish. @throws UNAUTHENTICATED */
function flowsOf(purpose: Purpose, context: Context) {
  return challengesOf<Flow>(purpose === 'login' ? 'provider' : `provider-${purpose}-${viewerOf(context)}-${context.session!.sessionId}`);
}

async function ownerOf({ services }: Context, identity: string) {
  await waitForLogTail(services);
  return findOwner(services.database, identity);
}

function parseRedirectUri(text: string, origins: readonly string[]): string {
  const url = text.length <= redirectUriLengthMax && !/[?#]/.test(text) ? parseUrl(text) : undefined;
  if (url && (origins.includes('*') || origins.includes(`${url.protocol}//${url.host}`))) return url.href;
  throw badUserInput('"redirectUri" is a page without "?" and "#", of this site or of an origin that --origins names.');
}
