import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { gql, type AnyData } from '../graphql-client.ts';
import { startIdentityProvider, type TestProvider } from '../identity-provider.ts';
import { startLinkedSite } from '../linked-site.ts';
import { serverKey } from '../server-api.ts';
import { startSmtpServer, type SmtpServer } from '../smtp-server.ts';
import { tempDir } from '../temp-dir.ts';
import { startScriptedPeer, type ScriptedPeer } from '../federation/scripted-peer.ts';

export const password = 'correct horse battery';

export interface SiteServices {
  /** Start Starling with these variables. */
  readonly env: Readonly<Record<string, string>>;
  readonly smtp: SmtpServer;
  readonly provider: TestProvider;
  readonly peer: ScriptedPeer;
}

/** A running server or local cluster. */
export interface Site extends SiteServices {
  readonly url: string;
  readonly directory: string;
}

const extensionSource = `export default {
  apiVersion: 1, name: 'marks', version: 1,
  tables: {
    texts: { from: 'posts', columns: { content: 'text' }, map: (post) => ({ content: post.text + JSON.stringify(post.data) }) },
    marks: { from: 'records:marks', columns: { content: 'text' }, map: (record) => ({ content: record.data?.text ?? null }) },
  },
  typeDefs: 'extend type Mutation { extMark(key: String!, text: String!): RecordPayload, extUnmark(key: String!): RecordPayload }',
  resolvers: { Mutation: {
    extMark: (_, { key, text }, context) => context.createRecord({ collection: 'marks', key, data: { text } }),
    extUnmark: (_, { key }, context) => context.deleteRecord({ collection: 'marks', key }),
  } },
};`;

/** Starts what a site needs in order to store every kind of personal data. It stops with the test. */
export async function startSiteServices(): Promise<SiteServices> {
  const [smtp, provider] = await Promise.all([startSmtpServer(), startIdentityProvider()]);
  onTestFinished(async () => void (await Promise.all([smtp.stop(), provider.close()])));
  provider.open(`${smtp.settings.publicUrl}/provider`);
  const linked = await startLinkedSite();
  onTestFinished(() => linked.close());
  const peer = await startScriptedPeer();
  onTestFinished(peer.stop);
  const extension = join(await tempDir('extension'), 'marks.mjs');
  await writeFile(extension, extensionSource);
  const env = {
    STARLING_EXTENSION: extension,
    STARLING_FEDERATION: 'true',
    STARLING_FEDERATION_ORIGINS: peer.origin,
    STARLING_INTERNET_ACCESS: 'none',
    STARLING_MAIL: smtp.settings.mail,
    STARLING_OIDC: provider.address,
    STARLING_OPERATORS: 'operator',
    STARLING_PREVIEW_ORIGINS: linked.origin,
    STARLING_PUBLIC_URL: smtp.settings.publicUrl,
    STARLING_RATES: 'off',
    STARLING_SERVER_KEYS: serverKey,
  };
  return { env, smtp, provider, peer };
}

export interface Client {
  readonly token: string;
  query(selection: string): Promise<AnyData>;
  /** Runs a mutation that must succeed. If you select `position`, it also waits for the read models. */
  mutate(field: string, selection?: string): Promise<AnyData>;
  /** Like `mutate`, for a field whose argument is `input`. */
  send(name: string, input: object, selection?: string): Promise<AnyData>;
}

export function clientOf({ url }: Site, token?: string): Client {
  const query = (selection: string) => gql(url, `{ ${selection} }`, {}, token);
  async function mutate(field: string, selection = ''): Promise<AnyData> {
    const { payload } = await gql(url, `mutation { payload: ${field} { ${selection} userErrors { code } } }`, {}, token);
    expect(payload.userErrors, field).toEqual([]);
    if (payload.position) await gql(url, `{ user(handle: "operator", atLeast: "${payload.position}") { id } }`);
    return payload;
  }
  return { token: token ?? '', query, mutate, send: (name, input, selection) => mutate(`${name}(input: ${toLiteral(input)})`, selection) };
}

export function toLiteral(input: object): string {
  return JSON.stringify(input).replaceAll(/(?<=[{,])"(\w+)":/g, '$1:');
}
