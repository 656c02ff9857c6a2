import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { UserId } from '../../../src/events/ids.ts';
import { applyRetention } from '../../../src/network/retention.ts';
import { issueResetLink } from '../../../src/network/identity/password-reset/link.ts';
import { gql, gqlResponse, register } from '../../support/graphql-client.ts';
import { tokenOf } from '../../support/lived-in/log-in.ts';
import { startSmtpServer, type SmtpServer } from '../../support/smtp-server.ts';
import { eventually } from '../../support/wait-for.ts';
import { readAll } from '../../support/whole-log.ts';
import { startWholeSystem, type WholeSystem } from '../../support/whole-system.ts';
import { establishAddressesSql } from '../../support/email-addresses.ts';
import { live } from '../../../src/network/model/sql/live-schema.ts';

const password = 'correct horse battery';
let smtp: SmtpServer;
let system: WholeSystem;
let url: string;
let deletedUserId: string;

beforeAll(async () => {
  smtp = await startSmtpServer();
  system = await startWholeSystem({ secondGateway: true, livedIn: true, operators: 'hiro', ...smtp.settings });
  [url] = system.urls;
});
afterAll(async () => {
  await system.stop();
  await smtp.stop();
});

const sql = (text: string, ...values: unknown[]) => system.node.readSide!.database.query<Record<string, unknown>>({ text, values });

/** Returns the payload, plus the code of its user error or GraphQL error as `outcome`. */
async function act(name: string, input: Record<string, string>, { token = undefined as string | undefined, at = url, more = '' } = {}) {
  const fields = Object.entries(input).map(([field, value]) => `${field}: ${JSON.stringify(value)}`);
  const { data, errors } = await gqlResponse(
    at,
    `mutation { ${name}(input: { ${fields.join()} }) { ${more} userErrors { code } } }`,
    {},
    token,
  );
  return { ...data?.[name], outcome: errors[0]?.extensions?.code ?? data[name].userErrors[0]?.code ?? 'done' };
}
const outcomeOf = async (...args: Parameters<typeof act>): Promise<string> => (await act(...args)).outcome;
const requestReset = (account: string, at = url) => outcomeOf('requestPasswordReset', { account }, { at });
const reset = (token: string, chosen = 'a new password', at = url) => outcomeOf('resetPassword', { token, password: chosen }, { at });
const emailOf = (token: string) => gql(url, '{ email { address refused } unconfirmedEmail { address refused } }', {}, token);
const isLoggedIn = async (token: string) => (await gqlResponse(url, '{ viewer { id } }', {}, token)).errors.length === 0;
const waitForEmptyQueue = () => eventually(async () => (await sql('select from starling.mails')).length === 0, 'the queue is empty');

async function createUser(name: string, address = `${name}@example.org`, language = 'en') {
  const handle = `m_${name}`;
  const { token, userId } = await register(url, handle, password);
  await smtp.addConfirmedAddress(url, token, address, language);
  const ports = { ...system.node, ...system.node.readSide! };
  const link = async () => (await issueResetLink(ports, userId as UserId, ''))!.url.split('#')[1]!;
  return { handle, token, userId, address, link };
}

test('deleting an account invalidates its links immediately', async () => {
  const { token, userId, link } = await createUser('leaver');
  smtp.injectFaults('later@example.org', ...Array<string>(20).fill('451 later'));
  await act('changeEmail', { address: 'later@example.org' }, { token });
  const resetToken = await link();
  await act('deleteAccount', { password }, { token });
  expect(await reset(resetToken)).toBe('link-invalid');
  deletedUserId = userId;
});

describe('a password reset', () => {
  test(
    'applies to the link’s account, revokes its sessions and other links, and sends emails in its language',
    { tags: 'journey' },
    async () => {
      const [ada, other] = [await createUser('ada', 'ada@example.org', 'de-AT'), await register(url, 'm_other')];
      const earlier = await ada.link();
      expect(await requestReset('@M_Ada')).toBe('done');
      const { subject, links, token } = await smtp.next(ada.address);
      expect([subject, links]).toEqual(['Setze dein Passwort für Starling zurück', [`https://starling.example/reset#${token}`]]);
      expect(JSON.stringify(await sql('select * from starling.links'))).not.toContain(token);
      expect(await gql(url, `{ accountLink(token: "${token}") { handle } }`)).toEqual({ accountLink: { handle: 'm_ada' } });
      expect(await reset(token, 'short')).toBe('password-too-short');

      const session = await act(
        'resetPassword',
        { token, password: 'a new password' },
        { token: other.token, more: 'token user { handle }' },
      );
      expect(session.user.handle).toBe('m_ada');
      expect(await Promise.all([ada, other, session].map((each) => isLoggedIn(each.token)))).toEqual([false, true, true]);
      expect((await smtp.next(ada.address)).subject).toBe('Dein Passwort bei Starling wurde geändert');
      expect([await reset(token), await reset(earlier, 'a third password')]).toEqual(['link-invalid', 'link-invalid']);
      expect(await outcomeOf('login', { handle: 'm_ada', password: 'a new password' })).toBe('done');
    },
  );

  test('rejects a link that is expired, altered or meant for another purpose', async () => {
    const { token, userId, link } = await createUser('late');
    const expired = await link();
    for (const name of ['confirmEmail', 'undoEmailChange']) expect(await outcomeOf(name, { token: expired })).toBe('link-invalid');
    await sql('update starling.links set expires_at = now() where user_id = $1', userId);
    await act('changeEmail', { address: 'else@example.org' }, { token });
    for (const wrong of [expired, (await link()).slice(1), '', '\0', (await smtp.next('else@example.org')).token])
      expect(await reset(wrong)).toBe('link-invalid');
  });

  test('changes the password once when two gateways receive the same link', async () => {
    const { handle, link } = await createUser('twice');
    const token = await link();
    const outcomes = await Promise.all(system.urls.map((at, index) => reset(token, `password ${index}`, at)));
    expect(outcomes.toSorted()).toEqual(['done', 'link-invalid']);
    expect(await outcomeOf('login', { handle, password: `password ${outcomes.indexOf('done')}` })).toBe('done');
  });

  test('can be retried after a crash left its link in place, but not with another password', async () => {
    const { userId, link } = await createUser('crash');
    const token = await link();
    const rows = JSON.stringify(await sql('select * from starling.links where user_id = $1', userId));
    const leaveLink = () =>
      sql('insert into starling.links overriding system value select * from json_populate_recordset(null::starling.links, $1)', rows);
    await reset(token);
    await leaveLink();
    expect(await reset(token, 'another password')).toBe('link-invalid');
    await leaveLink();
    expect(await reset(token)).toBe('done');
  });

  test('request gets its response before the account is looked up', async () => {
    await system.node.readSide!.database.transaction({}, async (session) => {
      await session.query({ text: 'lock starling.addresses' });
      for (const account of ['m_ada', 'm_nobody', 'nobody@example.org']) expect(await requestReset(account)).toBe('done');
    });
    await smtp.next('ada@example.org');
  });

  test('email lists all accounts that share the address, each at most three times an hour', async () => {
    const address = 'family@example.org';
    for (const name of ['one', 'two']) await createUser(name, address);
    for (const account of ['FAMILY@Example.org', 'm_one', 'm_one', 'm_one', address]) expect(await requestReset(account)).toBe('done');
    const named = [];
    while (named.length < 4) named.push((await smtp.next(address)).text.match(/m_\w+/g)!.join());
    expect(named.toSorted()).toEqual(['m_one', 'm_one', 'm_one,m_two', 'm_two']);
  });
});

describe('an email address', () => {
  test('must be a single address, requires reauthentication to change, and takes effect once confirmed', { tags: 'journey' }, async () => {
    const { token, userId, address, link } = await createUser('mover');
    for (const wrong of ['a@example.org, b@example.org', 'a@example.org\r\nBcc: b@example.org'])
      expect([await outcomeOf('changeEmail', { address: wrong }, { token }), await requestReset(wrong)]).toEqual(
        Array(2).fill('BAD_USER_INPUT'),
      );
    await sql('update starling.sessions set created_at = created_at - 3600000 where user_id = $1', userId);
    expect(await outcomeOf('changeEmail', { address: 'new@example.org' }, { token })).toBe('proof-needed');
    expect(await outcomeOf('removeEmail', {}, { token })).toBe('proof-needed');
    for (const next of ['typo@example.org', 'new@example.org']) await act('changeEmail', { address: next, password }, { token });
    expect(await outcomeOf('changeEmail', { address: 'fourth@example.org', password }, { token })).toBe('RATE_LIMITED');
    expect(await emailOf(token)).toMatchObject({ email: { address }, unconfirmedEmail: { address: 'new@example.org' } });

    const earlier = await link();
    expect(await outcomeOf('confirmEmail', { token: (await smtp.next('typo@example.org')).token })).toBe('link-invalid');
    expect(await outcomeOf('confirmEmail', { token: (await smtp.next('new@example.org')).token })).toBe('done');
    expect(await emailOf(token)).toMatchObject({ email: { address: 'new@example.org' }, unconfirmedEmail: null });
    expect(await reset(earlier)).toBe('link-invalid');
  });

  test('is restored by the undo link, regardless of later changes', async () => {
    const { token, address } = await createUser('owner');
    await sql(establishAddressesSql);
    await smtp.addConfirmedAddress(url, token, 'second@example.org');
    await sql(establishAddressesSql);
    await act('removeEmail', {}, { token });
    await act('changeEmail', { address: 'third@example.org' }, { token });
    await act('changePassword', { oldPassword: password, newPassword: 'not the owner’s' }, { token });
    expect(await outcomeOf('confirmEmail', { token: (await smtp.next('third@example.org')).token })).toBe('link-invalid');

    const undo = { token: (await smtp.next(address)).token };
    const { resetToken } = await act('undoEmailChange', undo, { more: 'resetToken' });
    expect(await isLoggedIn(token)).toBe(false);
    for (const used of [undo, await smtp.next('second@example.org')])
      expect(await outcomeOf('undoEmailChange', { token: used.token })).toBe('link-invalid');
    const session = await act('resetPassword', { token: resetToken, password }, { more: 'token' });
    expect((await emailOf(session.token)).email.address).toBe(address);
  });

  test('reaches the log only once confirmed, and is deleted with its account along with links and queued emails', async () => {
    const log = JSON.stringify(await readAll(system.node.log));
    expect(log).toContain('new@example');
    expect(log).not.toMatch(/(?:typo|third)@example/);
    await applyRetention({ ...system.node, ...system.node.readSide! });
    for (const table of [`${live}.email_addresses`, 'starling.addresses', 'starling.links', 'starling.mails'])
      expect(await sql(`select from ${table} where user_id = $1`, deletedUserId)).toEqual([]);
  });
});

describe('when the mail server', () => {
  test('rejects an address permanently, it is flagged until a later email is delivered', async () => {
    const { handle, token, address } = await createUser('full');
    smtp.injectFaults(address, '550 5.1.1 no such user', '451 4.7.1 come back later');
    await requestReset(handle);
    await eventually(async () => (await emailOf(token)).email.refused, 'the address is flagged');
    await requestReset(handle);
    await smtp.next(address);
    await waitForEmptyQueue();
    expect([(await emailOf(token)).email.refused, smtp.unreadOf(address)]).toEqual([false, []]);
    expect(await system.node.metrics.text()).toContain('starling_mails_total{outcome="refused"} 1');
  });

  test('hangs, the other gateway sends the remaining emails, and resends the stuck one after its lease expires', async () => {
    const [slow, quick] = [await createUser('slow'), await createUser('quick')];
    let respond!: () => void;
    smtp.injectFaults(slow.address, new Promise<void>((resolve) => (respond = resolve)));
    await requestReset(slow.handle);
    const first = await smtp.next(slow.address);
    await requestReset(quick.handle, system.urls[1]);
    await smtp.next(quick.address);
    expect(smtp.unreadOf(slow.address)).toEqual([]);

    await sql('update starling.mails set due_at = now() where user_id = $1', slow.userId);
    await requestReset(quick.handle, system.urls[1]);
    expect((await smtp.next(slow.address)).parsed.messageId).toBe(first.parsed.messageId);
    respond();
    await waitForEmptyQueue();
  });
});

test('emails use the site’s current name', async () => {
  const site = 'name: "Vögel & Co", description: "", rules: [], contact: "", privacy: "", language: "en", version: 0';
  await gql(url, `mutation { describeSite(input: { ${site} }) { userErrors { code } } }`, {}, await tokenOf(url, 'hiro'));
  await requestReset('m_late');
  const { subject, parsed } = await smtp.next('late@example.org');
  expect([subject, parsed.from!.value[0]!.name]).toEqual(['Reset your password for Vögel & Co', 'Vögel & Co']);
});
