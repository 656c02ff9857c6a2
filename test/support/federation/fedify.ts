import { generateKeyPairSync, subtle, randomUUID } from 'node:crypto';
import { createServer } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { once } from 'node:events';
import { eventually } from '../wait-for.ts';
import { fedify, runtime, vocab, type FedifyObject } from './fedify-library.ts';

export type Fedify = Awaited<ReturnType<typeof startFedify>>;

interface Options {
  /** The only other origin that it may contact. */
  readonly peer: string;
  /** Set if a proxy serves its origin. */
  readonly port?: number;
}

async function createKeyPair() {
  const { privateKey, publicKey } = generateKeyPairSync('rsa', { modulusLength: 2_048 });
  const algorithm = { name: 'RSASSA-PKCS1-v1_5', hash: 'SHA-256' };
  return {
    privateKey: await subtle.importKey('jwk', privateKey.export({ format: 'jwk' }), algorithm, true, ['sign']),
    publicKey: await subtle.importKey('jwk', publicKey.export({ format: 'jwk' }), algorithm, true, ['verify']),
  };
}

/**
 * Starts a Fedify server with the user fay, who accepts every follower. It processes JSON-LD strictly, signs by RFC 9421, and serves its actor
 * and posts only to signed requests.
 */
export async function startFedify(origin: string, { peer, port = Number(new URL(origin).port) }: Options) {
  const { createFederation, MemoryKvStore, signRequest } = fedify;
  const { Accept, Activity, Endpoints, Follow, Note, Person } = vocab;
  const { preloadedContexts } = runtime;
  const [keys, uri] = [await createKeyPair(), new URL('/users/fay', origin)];
  const [received, notes] = [[] as FedifyObject[], new Map<string, FedifyObject>()];

  const fetched: unknown[] = [];
  let userAgent: string = runtime.getUserAgent();

  async function load(url: string) {
    if (url in preloadedContexts) return { contextUrl: null, documentUrl: url, document: preloadedContexts[url] };
    if (![peer, origin].includes(new URL(url).origin)) throw new Error(`the test does not fetch ${url}`);
    const request = new Request(url, { headers: { accept: 'application/activity+json', 'user-agent': userAgent } });
    const response = await fetch(await signRequest(request, keys.privateKey, new URL('#main-key', uri)));
    if (!response.ok) throw new Error(`${url} responded with ${response.status}`);
    fetched.push(await response.json());
    return { contextUrl: null, documentUrl: url, document: fetched.at(-1) };
  }

  const federation = createFederation({
    kv: new MemoryKvStore(),
    documentLoaderFactory: () => load,
    contextLoaderFactory: () => load,
    authenticatedDocumentLoaderFactory: () => load,
  });
  // Delivery to loopback needs this option. The constructor does not take it together with our loader, which keeps Fedify off the internet.
  Object.assign(federation, { allowPrivateAddress: true });
  federation
    .setActorDispatcher(
      '/users/{identifier}',
      async (context: FedifyObject, name: string) =>
        new Person({
          id: uri,
          preferredUsername: name,
          name: 'Fay',
          inbox: context.getInboxUri(name),
          followers: new URL(`${uri.href}/followers`),
          endpoints: new Endpoints({ sharedInbox: context.getInboxUri() }),
          publicKey: (await context.getActorKeyPairs(name))[0].cryptographicKey,
        }),
    )
    .setKeyPairsDispatcher(() => [keys])
    .authorize(async (context: FedifyObject) => (await context.getSignedKeyOwner()) !== null);
  federation
    .setObjectDispatcher(Note, '/notes/{id}', (context: FedifyObject) => notes.get(context.url.href) ?? null)
    .authorize(async (context: FedifyObject) => (await context.getSignedKeyOwner()) !== null);
  federation.setInboxListeners('/users/{identifier}/inbox', '/inbox').on(Activity, async (_: unknown, activity: FedifyObject) => {
    received.push(activity);
    if (activity instanceof Follow) await send(activity.actorId.href, new Accept({ ...own(), object: activity }));
  });

  const context = federation.createContext(new URL(origin), undefined);
  const own = () => ({ id: new URL(`/activities/${randomUUID()}`, origin), actor: uri });
  const lookUp = async (actor: string) => Person.fromJsonLd((await load(actor)).document, context);

  async function send(to: string, activity: FedifyObject): Promise<FedifyObject> {
    await context.sendActivity({ identifier: 'fay' }, await lookUp(to), activity);
    return activity;
  }

  const server = createServer((request, response) => {
    void buffer(request).then(async (body) => {
      const init = { method: request.method!, headers: request.headers as Record<string, string>, ...(body.length > 0 && { body }) };
      const answer = await federation
        .fetch(new Request(origin + request.url, init), { contextData: undefined })
        .catch(() => new Response(null, { status: 500 }));
      response.writeHead(answer.status, Object.fromEntries(answer.headers)).end(await answer.text());
    });
  });
  await once(server.listen(port, '127.0.0.1'), 'listening');

  return {
    uri,
    /** Applications can replace Fedify's own `User-Agent`. */
    setUserAgent: (name: string): void => void (userAgent = name),
    handle: `fay@${uri.host}`,
    context,
    /** The documents that it has received from other servers. */
    fetched,
    /** The id and the actor of a new activity. */
    own,
    lookUp,
    send,
    /** Serves a post. */
    serve(create: (own: { id: URL; attribution: URL }) => FedifyObject): FedifyObject {
      const note = create({ id: new URL(`/notes/${randomUUID()}`, origin), attribution: uri });
      notes.set(note.id.href, note);
      return note;
    },
    /** Waits for an activity that Fedify has verified and parsed, and removes it from the list. */
    async take(type: FedifyObject, objectId?: string): Promise<FedifyObject> {
      const matches = (each: FedifyObject) => each instanceof type && (objectId === undefined || each.objectId?.href === objectId);
      const found = await eventually(() => received.find(matches), `Fedify receives ${type.name}`, 20_000);
      return received.splice(received.indexOf(found), 1)[0];
    },
    stop(): void {
      server.close().closeAllConnections();
    },
  };
}
