import { sealAccessToken } from '../../../network/feeds/web-push/apps/access-token.ts';
import { mastodonTypeByKind } from '../../../network/feeds/web-push/apps/notification-types.ts';
import { getAppSubscription, replaceSealedToken, subscribeToPush, unsubscribeFromPush } from '../../../network/feeds/web-push/service.ts';
import type { AppAlerts } from '../../../network/feeds/web-push/subscriptions.ts';
import type { Context } from '../../../network/model/context.ts';
import { route, type Call } from '../route.ts';
import { readAccessToken } from '../transport/bearer.ts';
import type { Params } from '../transport/params.ts';
import { orNotFound, invalid } from '../transport/errors.ts';

const types = [...new Set(Object.values(mastodonTypeByKind))];
/** Apps enable every Mastodon alert type. The response reports these as disabled. */
const unsupportedTypes = ['quoted_update', 'admin.sign_up', 'admin.report'];
const policies = ['all', 'followed', 'follower', 'none'] as const;

/** Each token has one subscription, which is deleted when the token is revoked. */
export const pushRoutes = [
  route('POST push/subscription', 'push', async (call) => {
    const { context, params, request } = call;
    // Apps send keys in base64 or base64url, with or without padding.
    const key = (name: string) =>
      Buffer.from(params.required(`subscription[keys][${name}]`).replaceAll(' ', '+'), 'base64').toString('base64url');
    await subscribeToPush(context, {
      endpoint: params.required('subscription[endpoint]'),
      p256dh: key('p256dh'),
      auth: key('auth'),
      mentions: false,
      answers: false,
      messages: false,
      language: /^[a-z]+/i.exec(request.headers['accept-language'] ?? '')?.[0] ?? (await context.services.about.read()).language,
      app: parseAlerts(params, {
        types: [],
        policy: 'all',
        standard: params.flag('subscription[standard]') ?? false,
        sealedToken: sealRequestToken(call),
      }),
    });
    return loadPushSubscription(context);
  }),

  route('GET push/subscription', 'push', async (call) => {
    const { context } = call;
    // Repair subscriptions that predate the site's current key here, because apps fetch their subscription more often than they replace it.
    const sealedToken = sealRequestToken(call);
    if (sealedToken) await replaceSealedToken(context, sealedToken);
    return loadPushSubscription(context);
  }),

  route('PUT push/subscription', 'push', async (call) => {
    const { context, params } = call;
    const before = await requireSubscription(context);
    await subscribeToPush(context, {
      ...before,
      app: parseAlerts(params, { ...before.app, sealedToken: sealRequestToken(call) ?? before.app.sealedToken }),
    });
    return loadPushSubscription(context);
  }),

  route('DELETE push/subscription', 'push', async ({ context }) => {
    await unsubscribeFromPush(context);
    return {};
  }),
];

const sealRequestToken = (call: Call): string | undefined =>
  sealAccessToken(call.context.services.siteKey, call.context.session!, readAccessToken(call));

function parseAlerts(params: Params, before: AppAlerts): AppAlerts {
  const requested = params.text('data[policy]') ?? params.text('policy') ?? before.policy;
  const policy = policies.find((each) => each === requested);
  if (policy === undefined) throw invalid(`"policy" must be one of ${policies.join(', ')}.`);
  return {
    ...before,
    policy,
    types: params.wasSent('data[alerts]') ? types.filter((type) => params.flag(`data[alerts][${type}]`)) : before.types,
  };
}

const keyOf = ({ session }: Context) => Buffer.from(session!.sessionId, 'base64url');

const requireSubscription = async (context: Context) => orNotFound(await getAppSubscription(context));

async function loadPushSubscription(context: Context) {
  const { endpoint, app } = await requireSubscription(context);
  return {
    // Apps parse this as a signed 32-bit integer, and never send it back.
    id: keyOf(context).readUInt32BE() >>> 1,
    endpoint,
    standard: app.standard,
    policy: app.policy,
    alerts: Object.fromEntries([...types, ...unsupportedTypes].map((type) => [type, app.types.includes(type)])),
    server_key: await context.services.webPush.publicKey(),
  };
}
