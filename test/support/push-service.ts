import { createDecipheriv, createECDH, createPublicKey, hkdfSync, randomBytes, verify, type ECDH } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingHttpHeaders } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import type { PushMessage } from '../../src/network/model/ports/push-notifier.ts';

export interface Device {
  readonly subscription: { readonly endpoint: string; readonly p256dh: string; readonly auth: string };
  /** The decrypted notifications. */
  readonly received: PushMessage[];
  /** The `Topic` header of each. */
  readonly topics: unknown[];
  /** The HTTP status that the service returns for this device, or `silence` for no response. */
  status: number | 'silence';
  requests: number;
  /** Sent with the status. */
  response?: { readonly headers?: Record<string, string>; readonly body?: string };
  /** The distinct VAPID tokens and TCP connections of its requests. */
  readonly tokens: Set<unknown>;
  readonly connections: Set<unknown>;
  /** The VAPID contact of the last sender. */
  subject?: string;
  encoding?: string | undefined;
}

export type PushService = Awaited<ReturnType<typeof startPushService>>;

/**
 * A Web Push service on loopback, with simulated devices. It verifies VAPID (RFC 8292) and decrypts (RFC 8291) independently of the
 * sender's library.
 */
export async function startPushService() {
  const devices: { device: Device; secret: ECDH; serverKey: string }[] = [];
  const server = createServer((request, response) => {
    void buffer(request).then((body) => {
      const { device, secret, serverKey } = devices[Number(request.url!.slice(1))]!;
      const { authorization = '', 'crypto-key': cryptoKey } = request.headers;
      const namesKey = cryptoKey ? cryptoKey.includes(`;p256ecdsa=${serverKey}`) : authorization.endsWith(`, k=${serverKey}`);
      const claims = namesKey ? claimsOf(authorization, serverKey) : undefined;
      device.requests += 1;
      device.tokens.add(request.headers.authorization);
      device.connections.add(request.socket);
      if (device.status === 'silence') return;
      const status = claims?.aud !== url ? 403 : body.length > 4_096 ? 413 : request.headers['ttl'] ? device.status : 400;
      if (status === 201) {
        device.encoding = request.headers['content-encoding'];
        const open = device.encoding === 'aesgcm' ? decryptDraft : decrypt;
        device.received.push(JSON.parse(open(body, secret, device.subscription.auth, request.headers)) as PushMessage);
        device.topics.push(request.headers['topic']);
        device.subject = claims!.sub;
      }
      response.writeHead(status, { location: device.subscription.endpoint, ...device.response?.headers }).end(device.response?.body);
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return {
    url,
    /** Creates a device that accepts notifications signed with the private key that matches `serverKey`. */
    newDevice(serverKey: string): Device {
      const secret = createECDH('prime256v1');
      const subscription = {
        endpoint: `${url}/${devices.length}`,
        p256dh: secret.generateKeys('base64url'),
        auth: randomBytes(16).toString('base64url'),
      };
      const device = { subscription, received: [], topics: [], status: 201, requests: 0, tokens: new Set(), connections: new Set() };
      devices.push({ device, secret, serverKey });
      return device;
    },
    async close() {
      server.close().closeAllConnections();
      await once(server, 'close');
    },
  };
}

const bytes = (text: string) => Buffer.from(text, 'base64url');

function claimsOf(authorization: string, serverKey: string): { aud: string; sub: string } | undefined {
  const [, head, claims = '', signature = ''] = /^(?:vapid t=|WebPush )([\w-]+)\.([\w-]+)\.([\w-]+)/.exec(authorization) ?? [];
  const coordinate = (from: number) => bytes(serverKey).toString('base64url', from, from + 32);
  const key = createPublicKey({ format: 'jwk', key: { kty: 'EC', crv: 'P-256', x: coordinate(1), y: coordinate(33) } });
  const isSigned = verify('sha256', Buffer.from(`${head}.${claims}`), { key, dsaEncoding: 'ieee-p1363' }, bytes(signature));
  return isSigned ? JSON.parse(bytes(claims).toString()) : undefined;
}

/** Decrypts the legacy encoding from draft 4 of RFC 8291, which Mastodon apps expect. */
function decryptDraft(body: Buffer, secret: ECDH, auth: string, headers: IncomingHttpHeaders): string {
  const salt = bytes(/salt=([\w-]+)/.exec(String(headers['encryption']))![1]!);
  const sender = bytes(/dh=([\w-]+)/.exec(String(headers['crypto-key']))![1]!);
  const material = Buffer.from(hkdfSync('sha256', secret.computeSecret(sender), bytes(auth), 'Content-Encoding: auth\0', 32));
  const keys = [secret.getPublicKey(), sender].flatMap((key) => [Buffer.of(0, key.length), key]);
  const infoOf = (name: string) => Buffer.concat([Buffer.from(`Content-Encoding: ${name}\0P-256\0`), ...keys]);
  const derive = (name: string, length: number) => Buffer.from(hkdfSync('sha256', material, salt, infoOf(name), length));
  const cipher = createDecipheriv('aes-128-gcm', derive('aesgcm', 16), derive('nonce', 12)).setAuthTag(body.subarray(-16));
  const padded = Buffer.concat([cipher.update(body.subarray(0, -16)), cipher.final()]);
  return padded.toString('utf8', 2 + padded.readUInt16BE());
}

function decrypt(body: Buffer, secret: ECDH, auth: string): string {
  const [salt, sender] = [body.subarray(0, 16), body.subarray(21, 86)];
  const info = Buffer.concat([Buffer.from('WebPush: info\0'), secret.getPublicKey(), sender]);
  const material = Buffer.from(hkdfSync('sha256', secret.computeSecret(sender), bytes(auth), info, 32));
  const derive = (name: string, length: number) => Buffer.from(hkdfSync('sha256', material, salt, `Content-Encoding: ${name}\0`, length));
  const cipher = createDecipheriv('aes-128-gcm', derive('aes128gcm', 16), derive('nonce', 12)).setAuthTag(body.subarray(-16));
  const padded = Buffer.concat([cipher.update(body.subarray(86, -16)), cipher.final()]);
  return padded.toString('utf8', 0, padded.lastIndexOf(2));
}
