import { generateKeyPairSync } from 'node:crypto';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text as readText } from 'node:stream/consumers';
import { once } from 'node:events';
import { publicCollection } from '../../../src/network/federation/protocol/document.ts';
import { signatureHeaders } from '../../../src/network/federation/protocol/signatures/sign.ts';

// A test double for what real servers cannot be made to do: send activities twice, out of order or forged, and fail on demand.

// oxlint-disable-next-line typescript/no-explicit-any -- tests assert on the shape
export type Json = Record<string, any>;
export type ScriptedPeer = Awaited<ReturnType<typeof startScriptedPeer>>;
export type ScriptedUser = ReturnType<ScriptedPeer['user']>;

interface Receiver {
  readonly origin: string;
  /** The gateway to connect to, if it is not at the public URL. */
  readonly url?: string;
}

export function generateKeys() {
  const { privateKey, publicKey } = generateKeyPairSync('rsa', { modulusLength: 2_048 });
  return { privateKey, pem: publicKey.export({ type: 'spki', format: 'pem' }) };
}

/** Generating a key for each user would be slow. */
const sharedKeys = generateKeys();

export async function startScriptedPeer() {
  const server = createServer((request, response) => void respond(request, response).catch(() => response.destroy()));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const origin = `http://${host}`;
  let count = 0;

  const peer = {
    origin,
    host,
    /** By URL. A number is a status, and a buffer is an image. */
    documents: new Map<string, Json | Buffer | number>(),
    /** The activities that its inboxes have accepted. */
    received: [] as Json[],
    /** `METHOD PATH` of every request. */
    requests: [] as string[],
    /** Returns true if it has taken over the request. */
    intercept: undefined as ((request: IncomingMessage, response: ServerResponse) => boolean) | undefined,
    /** Returns the status with which its inboxes refuse an activity. */
    refuse: undefined as ((activity: Json, request: IncomingMessage) => number | undefined) | undefined,
    user,
    stop: (): void => server.close().closeAllConnections(),
  };

  async function respond(request: IncomingMessage, response: ServerResponse): Promise<unknown> {
    peer.requests.push(`${request.method} ${request.url}`);
    if (peer.intercept?.(request, response)) return undefined;
    if (request.method === 'POST') {
      const activity: Json = JSON.parse(await readText(request));
      const refusal = peer.refuse?.(activity, request);
      if (refusal === undefined) peer.received.push(activity);
      return response.writeHead(refusal ?? 202).end();
    }
    const found = peer.documents.get(origin + request.url) ?? 404;
    if (typeof found === 'number') return response.writeHead(found).end();
    if (Buffer.isBuffer(found)) return response.writeHead(200, { 'content-type': 'image/jpeg' }).end(found);
    return response.writeHead(200, { 'content-type': 'application/activity+json' }).end(JSON.stringify(found));
  }

  function user(name: string, properties: Json = {}, keys = sharedKeys) {
    const uri: string = properties['id'] ?? `${origin}/users/${name}`;
    const [handle, followers, keyId] = [`${name}@${host}`, `${uri}/followers`, `${uri}#main-key`];
    const document: Json = {
      id: uri,
      type: 'Person',
      preferredUsername: name,
      inbox: `${uri}/inbox`,
      followers,
      endpoints: { sharedInbox: `${origin}/inbox` },
      publicKey: { id: keyId, owner: uri, publicKeyPem: keys.pem },
      ...properties,
    };
    peer.documents.set(uri, document);
    peer.documents.set(`${origin}/.well-known/webfinger?resource=acct:${handle}`, {
      subject: `acct:${handle}`,
      links: [{ rel: 'self', type: 'application/activity+json', href: uri }],
    });

    const sign = (url: string, body?: Buffer, more?: Record<string, string>) =>
      signatureHeaders('cavage', { keyId, privateKey: keys.privateKey }, { url: new URL(url), body, more, now: Date.now() });
    const activity = (type: string, object: unknown, more: Json = {}): Json => ({
      id: `${origin}/activities/${++count}`,
      type,
      actor: uri,
      object,
      ...more,
    });

    /** Posts to a server's shared inbox, and returns the status. */
    async function deliver(to: Receiver, sent: Json | string, signedHeaders?: Record<string, string>): Promise<number> {
      const [inbox, body] = [`${to.origin}/inbox`, Buffer.from(typeof sent === 'string' ? sent : JSON.stringify(sent))];
      const response = await fetch(`${to.url ?? to.origin}/inbox`, {
        method: 'POST',
        body,
        headers: { ...sign(inbox, body, signedHeaders), 'content-type': 'application/activity+json' },
      });
      await response.arrayBuffer();
      return response.status;
    }

    return {
      uri,
      handle,
      followers,
      document,
      sign,
      activity,
      deliver,
      /** Delivers a new activity and returns it. Throws unless it is accepted. */
      async send(to: Receiver, type: string, object: unknown, more?: Json): Promise<Json> {
        const sent = activity(type, object, more);
        const status = await deliver(to, sent);
        if (status !== 202) throw new Error(`${type} got status ${status}`);
        return sent;
      },
      /** Creates and serves a public post. */
      note(content: string, more: Json = {}): Json {
        const note = {
          id: `${origin}/notes/${++count}`,
          type: 'Note',
          attributedTo: uri,
          content,
          published: new Date().toISOString(),
          to: [publicCollection],
          cc: [followers],
          ...more,
        };
        peer.documents.set(note.id, note);
        return note;
      },
      get: (url: string): Promise<Response> => fetch(url, { headers: { ...sign(url), accept: 'application/activity+json' } }),
    };
  }

  return peer;
}

/** The properties of a note that mentions these actors. */
export const mentioning = (...uris: string[]): Json => ({ cc: uris, tag: uris.map((href) => ({ type: 'Mention', href })) });
