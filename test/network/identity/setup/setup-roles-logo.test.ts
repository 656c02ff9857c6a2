import { rename } from 'node:fs/promises';
import { join } from 'node:path';
import { createRestAPIClient } from 'masto';
import sharp from 'sharp';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { runCommand } from '../../../support/command-line.ts';
import { sweep } from '../../../../src/network/instance/media/sweeper.ts';
import type { OperationName } from '../../../../src/operations/control/protocol.ts';
import { verifySystem } from '../../../../src/operations/verify/verify-system.ts';
import { postgresFolder } from '../../../../src/platform/disk/data-directory.ts';
import { freshData } from '../../../support/fresh-data.ts';
import { gql, register, type AnyData } from '../../../support/graphql-client.ts';
import { formOf, sample } from '../../../support/images.ts';
import { tempDir } from '../../../support/temp-dir.ts';
import { eventually } from '../../../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';

// The tests follow one site from its first start, so each builds on the ones before.

const quiet = { signal: new AbortController().signal, report: () => undefined };
const password = 'correct horse';
let system: WholeSystem;
let founder: { readonly token: string; readonly user: { readonly handle: string } };
let ben: string;

beforeAll(async () => void (system = await startWholeSystem({ secondGateway: true })));
afterAll(() => system?.stop());

const run = (job: OperationName, args = {}): Promise<AnyData> => system.runOperation({ job, arguments: args }, quiet);
const sql = (text: string) => system.services.database.query({ text });
const ask = (query: string, token?: string) => gql(system.urls[0], query, {}, token);
const offer = () => run('offer-setup', { withLink: true });
const secretOf = ({ url }: { url: string }) => new URL(url).hash.slice(1);
const stateOf = async (secret: string) => (await ask(`{ setupLink(token: "${secret}") }`)).setupLink;

async function redeem(input: object, session?: string, url = system.urls[0]) {
  const mutation =
    'mutation ($input: RedeemSetupLinkInput!) { redeemSetupLink(input: $input) { token user { handle } userErrors { code } } }';
  const { userErrors, ...payload } = (await gql(url, mutation, { input }, session)).redeemSetupLink;
  return { ...payload, error: userErrors[0]?.code };
}

async function waitForRole(token: string, role: string | null): Promise<void> {
  for (const url of system.urls)
    await eventually(async () => (await gql(url, '{ viewerRole }', {}, token)).viewerRole === role, `the role is ${role}`);
}

describe('a setup link', () => {
  test('is stored only as a hash, expires, and is replaced by the command', async () => {
    const first = secretOf(await offer());
    expect(JSON.stringify(await sql('select * from starling.setup_links'))).not.toContain(first);
    const token = secretOf(await run('setup-link'));
    expect([await stateOf(first), await stateOf(token)]).toEqual(['INVALID', 'VALID']);
    await sql('update starling.setup_links set expires_at = now()');
    expect((await redeem({ token, account: { handle: 'late', password } })).error).toBe('setup-link-invalid');
  });

  test('stays valid after a rejected form', async () => {
    const token = secretOf(await offer());
    expect((await redeem({ token, account: { handle: 'no spaces', password } })).error).toBe('handle-invalid');
    expect((await redeem({ token, account: { handle: 'ada', password: 'short' } })).error).toBe('password-too-short');
    await expect(redeem({ token })).rejects.toThrow('UNAUTHENTICATED');
    expect(await stateOf(token)).toBe('VALID');
  });

  test('creates one account and one operator when six people use the links of two gateways at once', { tags: 'journey' }, async () => {
    await system.setRegistration('CLOSED');
    const tokens = [secretOf(await offer()), secretOf(await offer())];
    const results = await Promise.all(
      [0, 1, 2, 3, 4, 5].map((at) =>
        redeem({ token: tokens[at < 3 ? 0 : 1], account: { handle: `ada${at}`, password } }, undefined, system.urls[at % 2]),
      ),
    );
    expect(results.flatMap(({ error }) => error ?? [])).toEqual(Array(5).fill(expect.stringMatching(/^setup-link-(?:used|in-use)$/)));
    founder = results.find(({ token }) => token);
    await waitForRole(founder.token, 'OPERATOR');
    for (const token of tokens) expect((await redeem({ token, account: { handle: 'late', password } })).error).toBe('setup-link-used');
    expect((await run('list-users')).users).toMatchObject([founder.user]);
    expect(await offer()).toEqual({ hasOperator: true });
  });

  test('promotes an existing account only when it is logged in, and revokes its reset links', async () => {
    await system.setRegistration('OPEN');
    ben = (await register(system.urls[0], 'ben')).token;
    await run('reset-link', { handle: 'ben' });
    const token = secretOf(await run('setup-link'));
    expect((await redeem({ token, account: { handle: 'ben', password: 'another one' } })).error).toBe('handle-taken');
    expect(await redeem({ token }, ben)).toEqual({ token: null, user: { handle: 'ben' } });
    expect(await run('list-operators')).toEqual({ operators: [founder.user.handle, 'ben'] });
    expect(await sql('select from starling.links')).toEqual([]);
  });
});

test('removing an operator ends their invitations for good, and a site without an active operator gets no link', async () => {
  const { code } = (await ask('mutation { createInvitation(input: {}) { invitation { code } } }', ben)).createInvitation.invitation;
  await run('set-operator', { handle: 'ben', remove: true });
  await waitForRole(ben, null);
  for (const mutation of ['setSiteLogo', 'setSiteCover', 'setAccentColor'])
    await expect(ask(`mutation { ${mutation} { userErrors { code } } }`, ben)).rejects.toThrow('FORBIDDEN');
  await run('suspend-user', founder.user);
  expect(await offer()).toEqual({ hasOperator: false });
  await run('set-operator', { handle: 'ben' });
  await waitForRole(ben, 'OPERATOR');
  expect(await ask(`{ invitationValid(code: "${code}") }`)).toEqual({ invitationValid: false });
});

describe('the logo, the cover picture and the accent color', () => {
  const statusOf = async (id: string, url = system.urls[1], kind = 'logo') =>
    (await fetch(`${url}/${kind}/${id}`, { method: 'HEAD' })).status;
  const setLogo = (id: string | null, token: string) =>
    ask(`mutation { setSiteLogo(mediaId: ${JSON.stringify(id)}) { about { logoUrl } } }`, token);
  const setCover = (id: string | null, token: string) =>
    ask(`mutation { setSiteCover(mediaId: ${JSON.stringify(id)}) { about { coverUrl } } }`, token);
  const setColor = (color: string | null) =>
    ask(`mutation { setAccentColor(color: ${JSON.stringify(color)}) { about { accentColor } } }`, ben);
  const textAt = async (path: string) => (await fetch(`${system.urls[0]}/${path}`)).text();
  const imageAt = async (path: string) => sharp(await (await fetch(`${system.urls[0]}/${path}`)).arrayBuffer());
  let logo: string, cover: string;

  async function uploadLogo(token: string, purpose = 'logo', file: Buffer = sample('location.jpg')): Promise<string> {
    const body = formOf(file, { purpose });
    const response = await fetch(`${system.urls[0]}/media`, { method: 'POST', body, headers: { authorization: `Bearer ${token}` } });
    return ((await response.json()) as { id: string }).id;
  }

  test('the logo is re-encoded, and reaches visitors and apps on a members-only site', async () => {
    const [url] = system.urls;
    await ask('mutation { setMembersOnly(enabled: true) { userErrors { code } } }', ben);
    logo = await uploadLogo(ben);
    expect(await statusOf(logo)).toBe(404);
    const { logoUrl } = (await setLogo(logo, ben)).setSiteLogo.about;
    expect(await statusOf(logo)).toBe(200);
    const { format, width, height, exif } = await sharp(await (await fetch(`${url}/logo`)).arrayBuffer()).metadata();
    expect([format, width, height, exif]).toEqual(['webp', 512, 512, undefined]);
    expect(await createRestAPIClient({ url }).v2.instance.fetch()).toMatchObject({ thumbnail: { url: logoUrl }, icon: [{ src: logoUrl }] });
    expect(await (await fetch(`${url}/manifest.webmanifest`)).json()).toMatchObject({ icons: [{ src: `./logo/${logo}` }] });
    expect(await (await fetch(`${url}/login`)).text()).toContain(`<link rel="icon" href="./logo/${logo}"`);
  });

  test('a wide logo keeps its shape, and is padded to make the icon', async () => {
    const wide = sharp({ create: { width: 1_500, height: 300, channels: 3, background: 'tomato' } });
    logo = await uploadLogo(ben, 'logo', await wide.jpeg().toBuffer());
    await setLogo(logo, ben);
    expect(await (await imageAt(`logo/${logo}/original`)).metadata()).toMatchObject({ width: 1_024, height: 205 });
    const icon = await imageAt(`logo/${logo}`);
    expect(await icon.metadata()).toMatchObject({ format: 'webp', width: 512, height: 512 });
    const alpha = await icon.extractChannel('alpha').raw().toBuffer();
    expect([alpha[0], alpha[256 * 512]]).toEqual([0, 255]);
  });

  test('the cover reaches visitors of a members-only site, but only once it is chosen', async () => {
    cover = await uploadLogo(ben, 'cover');
    for (const id of [cover, logo]) expect(await statusOf(id, system.urls[1], 'cover')).toBe(404);
    await expect(setCover(logo, ben)).rejects.toThrow('BAD_USER_INPUT');
    const { coverUrl } = (await setCover(cover, ben)).setSiteCover.about;
    expect(await (await imageAt(`cover/${cover}`)).metadata()).toMatchObject({ width: 1_500, height: 750 });
    expect(await textAt('')).toContain(`<meta name="cover" content="./cover/${cover}"`);
    expect(JSON.parse(await textAt('api/v2/instance')).thumbnail.url).toBe(coverUrl);
  });

  test('the color is in the head of every page and in the manifest, and nothing but a color is accepted', async () => {
    for (const color of ['red', '#fff', '#8c2f4f;}']) await expect(setColor(color)).rejects.toThrow('BAD_USER_INPUT');
    expect((await setColor('#8C2F4F')).setAccentColor.about.accentColor).toBe('#8c2f4f');
    expect(await textAt('login')).toMatch(/name="theme-color" content="#8c2f4f".*href="\.\/accent\/8c2f4f\.css" \/><\/head>/s);
    expect(await textAt('accent/8c2f4f.css')).toContain('--light-accent:#8c2f4f;');
    expect((await fetch(`${system.urls[0]}/accent/red.css`)).status).toBe(404);
    expect(JSON.parse(await textAt('manifest.webmanifest')).theme_color).toBe('#8c2f4f');
  });

  test('the images outlast the erasure of their uploader, while the sweeper deletes those they replaced', async () => {
    const { token } = await redeem({ token: secretOf(await run('setup-link')), account: { handle: 'cyd', password } });
    logo = await uploadLogo(token);
    await setLogo(logo, token);
    cover = await uploadLogo(token, 'cover');
    await setCover(cover, token);
    await run('delete-user', { handle: 'cyd' });
    await sql(`update starling.uploads set lease_ends = now() - interval '1 day'`);
    await sweep({ ...system.services, log: system.node.log });
    await run('erase', { graceMs: 0 });
    expect(await sql('select id from starling.uploads order by purpose')).toEqual([{ id: cover }, { id: logo }]);
    expect(await statusOf(cover, system.urls[1], 'cover')).toBe(200);
    expect(await statusOf(logo)).toBe(200);
  });

  test('they survive a restore, as do stored operators and their invitations beside --operators', async () => {
    const { code } = (await ask('mutation { createInvitation(input: {}) { invitation { code } } }', ben)).createInvitation.invitation;
    const folder = await tempDir('setup');
    const [file, data] = [join(folder, 'backup'), join(folder, 'restored')];
    await run('backup', { file });
    expect(await runCommand(['restore', file, '--data', data, '--log-level', 'warn'])).toBe(0);
    await rename(join(await freshData('empty'), postgresFolder), join(data, postgresFolder));
    const restored = await startWholeSystem({ data, operators: 'dan' });
    try {
      await restored.caughtUp();
      const query = `{ viewerRole invitationValid(code: "${code}") }`;
      expect(await gql(restored.urls[0], query, {}, ben)).toEqual({ viewerRole: 'OPERATOR', invitationValid: true });
      expect(await statusOf(logo, restored.urls[0])).toBe(200);
      expect(await statusOf(cover, restored.urls[0], 'cover')).toBe(200);
      expect(await gql(restored.urls[0], '{ about { accentColor } }')).toEqual({ about: { accentColor: '#8c2f4f' } });
      const ports = { log: restored.node.log, database: restored.services.database };
      expect((await verifySystem(ports, { sample: { users: 3, seed: 1 } }, quiet)).faults.filter(({ count }) => count > 0)).toEqual([]);
    } finally {
      await restored.stop();
    }
  });

  test('they can be removed', async () => {
    expect((await setLogo(null, ben)).setSiteLogo.about.logoUrl).toBeNull();
    expect(await statusOf(logo, system.urls[0])).toBe(404);
    expect((await setCover(null, ben)).setSiteCover.about.coverUrl).toBeNull();
    expect(await statusOf(cover, system.urls[0], 'cover')).toBe(404);
    await setColor(null);
    expect(await textAt('login')).not.toMatch(/id="accent"|name="(logo|cover)"/);
  });
});
