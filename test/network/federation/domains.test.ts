import { writeFile } from 'node:fs/promises';
import { eventually } from '../../support/wait-for.ts';
import { signUp, type UserClient } from '../../support/user-client.ts';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { live } from '../../../src/network/model/sql/live-schema.ts';
import { isInactive } from '../../../src/network/visibility/accounts-sql.ts';
import type { OperationName } from '../../../src/operations/control/protocol.ts';
import { relatedHandles } from '../../support/federation/reads.ts';
import { startScriptedPeer, type Json, type ScriptedPeer, type ScriptedUser } from '../../support/federation/scripted-peer.ts';
import { startFederatedSystem, type FederatedSystem } from '../../support/federation/system.ts';
import { tempDir } from '../../support/temp-dir.ts';
import { verifySystem } from '../../../src/operations/verify/verify-system.ts';
import { quietOperation } from '../../support/moderated-site.ts';

let system: FederatedSystem;
let peer: ScriptedPeer;
let root: UserClient;
let bob: ScriptedUser;

const runOperation = (job: OperationName, args = {}) =>
  system.runOperation({ job, arguments: args }, { signal: new AbortController().signal, report: () => undefined });
const follow = (user: ScriptedUser) => user.deliver(system, user.activity('Follow', `${system.origin}/users/root`));

async function change(input: object): Promise<Json> {
  const fields = 'changes impact { accounts incomingFollows outgoingFollows } userErrors { code field }';
  return (await root.ask(`mutation ($input: ChangeDomainRulesInput!) { it: changeDomainRules(input: $input) { ${fields} } }`, { input }))
    .it;
}

async function stateOf({ handle }: ScriptedUser): Promise<string> {
  const [row] = await system.services.database.query<{ state: string }>({
    text: `select case when ${isInactive('users.id')} then 'suspended'
        when exists (select from ${live}.limitations where user_id = users.id) then 'limited' else 'active' end as state
      from ${live}.users where handle = $1`,
    values: [handle],
  });
  return row!.state;
}

const becomes = (user: ScriptedUser, state: string) =>
  eventually(async () => (await stateOf(user)) === state, `${user.handle} is ${state}`);
const decide = ({ handle }: ScriptedUser, measure: string) =>
  root.act('decide', `handle: "${handle}", measures: [${measure}], words: "Spam"`);

beforeAll(async () => {
  peer = await startScriptedPeer();
  system = await startFederatedSystem([peer.origin]);
  [root] = await signUp(system.origin, 'root');
  await runOperation('set-operator', { handle: 'root' });
  bob = peer.user('bob');
  await follow(bob);
  await system.settled();
});

afterAll(async () => {
  await system.stop();
  peer.stop();
});

test('a dry run counts the affected follows and changes nothing', async () => {
  const impact = { accounts: 1, incomingFollows: 1, outgoingFollows: 0 };
  expect(await change({ set: [{ domain: peer.origin, severity: 'SUSPEND' }], dryRun: true })).toMatchObject({ changes: 1, impact });
  expect(await change({ allowList: true, dryRun: true })).toMatchObject({ impact });
  expect(await runOperation('domain-policy')).toEqual({ allowList: false, rules: [] });
});

test('an invalid domain rejects the whole change', async () => {
  const { userErrors } = await change({ set: ['a.example', bob.handle].map((domain) => ({ domain, severity: 'SUSPEND' })) });
  expect(userErrors).toEqual([{ code: 'domain-invalid', field: ['input', 'set', '1', 'domain'] }]);
  expect(await runOperation('domain-policy')).toMatchObject({ rules: [] });
});

test('a suspended domain sends and receives nothing, and its follows return with it', async () => {
  await change({ set: [{ domain: peer.host, severity: 'SUSPEND' }] });
  expect(await follow(peer.user('eve'))).toBe(403);
  expect((await bob.get(`${system.origin}/users/root`)).status).toBe(403);
  await becomes(bob, 'suspended');
  expect(await relatedHandles(root, 'followers')).toEqual([]);
  expect(await decide(bob, 'RESTORE')).toBe('restricted-by-domain');
  await expect(runOperation('restore-user', { handle: bob.handle })).rejects.toThrow('by a domain rule');
  peer.requests.length = 0;
  await root.post('Not for them');
  await system.settled();
  expect(peer.requests).toEqual([]);

  await runOperation('remove-domain-rule', { domain: peer.host });
  await becomes(bob, 'active');
  expect(await relatedHandles(root, 'followers')).toEqual([bob.handle]);
});

test("a limit also applies to new accounts, and removing it keeps a moderator's own limit", async () => {
  await change({ set: [{ domain: peer.host, severity: 'LIMIT' }] });
  const cat = peer.user('cat');
  expect(await follow(cat)).toBe(202);
  expect(await stateOf(cat)).toBe('limited');
  await becomes(bob, 'limited');
  expect(await decide(bob, 'UNLIMIT')).toBe('restricted-by-domain');
  expect(await decide(cat, 'LIMIT')).toBeUndefined();
  await change({ remove: [peer.host] });
  await becomes(bob, 'active');
  expect(await stateOf(cat)).toBe('limited');
});

test('allow-list mode admits only allowed domains', async () => {
  await change({ allowList: true });
  expect(await (await fetch(`${system.origin}/api/v2/instance`)).json()).toMatchObject({ configuration: { limited_federation: true } });
  expect(await follow(bob)).toBe(403);
  await becomes(bob, 'suspended');
  await change({ set: [{ domain: peer.host, severity: 'ALLOW' }] });
  await becomes(bob, 'active');
  expect(await follow(bob)).toBe(202);
  await change({ allowList: false, remove: [peer.host] });
});

test('an import takes several commits, never weakens a rule, and can be repeated', async () => {
  await change({
    set: [
      { domain: 'bad.example', severity: 'SUSPEND' },
      { domain: 'good.example', severity: 'ALLOW' },
    ],
  });
  const file = join(await tempDir('list'), 'blocks.csv');
  const many = Array.from({ length: 1_100 }, (_, index) => `spam${index}.example,suspend,,,${'語'.repeat(400)}`);
  await writeFile(file, ['sub.bad.example,silence', 'good.example,suspend', 'o**.example,suspend', 'plain.example', ...many].join('\n'));
  await expect(runOperation('import-domain-rules', { file })).rejects.toThrow('add --severity');
  const input = { file, severity: 'limit' };
  expect(await runOperation('import-domain-rules', input)).toMatchObject({ changes: 1_101, covered: 2, skipped: ['o**.example,suspend'] });
  expect(await runOperation('import-domain-rules', input)).toMatchObject({ changes: 0 });
  const { domainPolicy } = await root.ask('{ domainPolicy { rules(search: "Sub.bad.example") { domain severity } csv(allowed: true) } }');
  expect(domainPolicy).toEqual({ rules: [{ domain: 'bad.example', severity: 'SUSPEND' }], csv: '#domain\ngood.example\n' });
});

test('verify finds no fault after the rules have changed', async () => {
  await system.settled();
  const { faults } = await verifySystem(
    { log: system.node.log, database: system.services.database },
    { sample: { users: 10, seed: 1 } },
    quietOperation,
  );
  expect(faults.filter(({ count }) => count > 0)).toEqual([]);
});
