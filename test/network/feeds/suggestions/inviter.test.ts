import { expect, test } from 'vitest';
import { gql, type AnyData } from '../../../support/graphql-client.ts';
import { quietOperation, useModeratedSite, type Member } from '../../../support/moderated-site.ts';
import { userClient } from '../../../support/user-client.ts';
import { readAll } from '../../../support/whole-log.ts';
import { erase } from '../../../integration/redaction/erase.ts';

const { site, join } = useModeratedSite();

async function invite(inviter: Member, handle: string) {
  const [url] = site.system.urls;
  const { code } = (await inviter.ask('mutation { it: createInvitation(input: { uses: 5 }) { invitation { code } } }')).it.invitation;
  const { it } = await gql(
    url,
    `mutation { it: register(input: { handle: "${handle}", password: "correct horse", invitation: "${code}" }) { token user { id } } }`,
  );
  return {
    ...userClient(url, handle, it.token),
    id: it.user.id,
    revoke: () => inviter.ask(`mutation { endInvitation(code: "${code}") { __typename } }`),
  };
}

async function suggestedTo({ ask }: Pick<Member, 'ask'>): Promise<string[]> {
  await site.system.caughtUp();
  return (await ask('{ suggestions { source user { handle } } }')).suggestions.map(
    ({ source, user }: AnyData) => `${source} ${user.handle}`,
  );
}

const invitedBy = async (handle: string) =>
  (await site.root.ask(`{ moderation { members(invitedBy: "${handle}") { edges { node { handle invitedBy } } } } }`)).moderation.members
    .edges;

test('a site without posts or follows suggests its members, but not to visitors', async () => {
  await (await join('shy')).act('changePrivacy', 'notSuggested: true');
  expect(await suggestedTo(site.root)).toEqual(['NEW_MEMBERS mod2', 'NEW_MEMBERS mod']);
  expect(await suggestedTo(userClient(site.system.urls[0], ''))).toEqual([]);
});

test('the inviter comes first, also after the invitation has ended and after a replay', async () => {
  const guest = await invite(site.mod, 'guest');
  expect(await site.root.ask('{ invitations { usedBy } }')).toEqual({ invitations: [{ usedBy: ['guest'] }] });
  await site.mod.post('Welcome, @guest');
  await guest.revoke();
  await site.system.runOperation({ job: 'replay', arguments: {} }, quietOperation);
  expect(await suggestedTo(guest)).toEqual(['INVITER mod', 'NEW_MEMBERS mod2', 'NEW_MEMBERS root']);
  expect(await invitedBy('@Mod')).toEqual([{ node: { handle: 'guest', invitedBy: 'mod' } }]);
  await site.mod.act('changePrivacy', 'notSuggested: true');
  expect(await suggestedTo(guest)).toEqual(['NEW_MEMBERS mod2', 'NEW_MEMBERS root']);
});

test('a deleted inviter is no longer named', async () => {
  const guest = await invite(site.mod2, 'orphan');
  await site.system.runOperation({ job: 'delete-user', arguments: { handle: 'mod2' } }, quietOperation);
  expect((await suggestedTo(guest)).join()).not.toContain('mod2');
  expect(await invitedBy('mod2')).toEqual([]);
});

test('erasure removes who invited a deleted account', async () => {
  const leaver = await invite(site.root, 'leaver');
  await site.system.runOperation({ job: 'delete-user', arguments: { handle: 'leaver' } }, quietOperation);
  expect((await site.root.ask('{ invitations { used usedBy } }')).invitations[0]).toEqual({ used: 1, usedBy: [] });
  await leaver.revoke();
  const commits = await readAll(site.system.node.log);
  const traces = (all: readonly object[]) =>
    all.map((commit) => JSON.stringify(commit)).filter((text) => text.includes(leaver.id) && /inviterId|invitationId/.test(text));
  expect(traces(commits)).toHaveLength(2);
  expect(traces((await erase(commits)).redacted)).toEqual([]);
});
