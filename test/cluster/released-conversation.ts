import { expect } from 'vitest';
import { gqlResponse } from '../support/graphql-client.ts';
import { serverKey } from '../support/server-api.ts';
import { signUp, userClient, type UserClient } from '../support/user-client.ts';

// Starts a committee's thread and its link beside a node that can neither record a logout nor keep admissions in a revert.

const patient = { timeout: 30_000 };

export interface Conversation {
  readonly channel: string;
  readonly thread: string;
  readonly code: string;
  readonly manager: UserClient;
  readonly member: UserClient;
}

const createLink = (channel: string, input: string) =>
  `mutation { result: createChannelLink(input: { id: "${channel}" ${input} }) { link { code } userErrors { code } } }`;
const revert = (channel: string) =>
  `mutation { result: revertChannelActions(input: { id: "${channel}" manager: "chair" since: "2020-01-01T00:00:00Z" }) { userErrors { code } } }`;
const joinByLink = (code: string) => `mutation { result: joinChannelByLink(input: { code: "${code}" }) { userErrors { code } } }`;

export async function startConversation(currentUrl: string, oldUrl: string): Promise<Conversation> {
  const [[manager], [member]] = await Promise.all([signUp(currentUrl, 'chair'), signUp(oldUrl, 'treasurer')]);
  const server = userClient(currentUrl, 'server', serverKey);
  const created = await server.ask('mutation { createChannel(input: { name: "Committee" access: INVITATION }) { channel { id } } }');
  const channel: string = created.createChannel.channel.id;
  const { id: managerId } = (await manager.ask('{ viewer { id } }')).viewer;
  await server.act('setChannelRole', `id: "${channel}" user: "${managerId}" role: MANAGER`);

  const { link } = (await manager.ask(createLink(channel, ''))).result;
  expect((await member.ask(joinByLink(link.code))).result.userErrors).toEqual([]);
  const thread = await member.post('The budget', { channel });
  await manager.post('We vote tonight', { inReplyTo: thread.id });

  expect((await gqlResponse(currentUrl, revert(channel), {}, manager.token)).errors).toMatchObject([
    { message: expect.stringMatching(/upgrade/) },
  ]);
  const [leaver] = await signUp(currentUrl, 'leaver');
  await leaver.ask('mutation { logout { userErrors { code } } }');
  await expect.poll(async () => (await gqlResponse(oldUrl, '{ viewer { id } }', {}, leaver.token)).errors, patient).toHaveLength(1);
  return { channel, thread: thread.id, code: link.code, manager, member };
}

export async function expectUpgradedConversation(url: string, { channel, thread, code, manager, member }: Conversation): Promise<void> {
  const [chair, treasurer] = [userClient(url, 'chair', manager.token), userClient(url, 'treasurer', member.token)];
  const [newcomer, latecomer] = await signUp(url, 'secretary', 'auditor');
  await expect.poll(async () => (await gqlResponse(url, revert(channel), {}, manager.token)).errors, patient).toEqual([]);
  const limited = (await chair.ask(createLink(channel, 'uses: 1'))).result.link;
  expect((await newcomer.ask(joinByLink(limited.code))).result.userErrors).toEqual([]);
  expect((await latecomer.ask(joinByLink(limited.code))).result.userErrors).toHaveLength(1);
  expect((await latecomer.ask(joinByLink(code))).result.userErrors).toEqual([]);

  await newcomer.post('I vote yes', { inReplyTo: thread });
  const notifications = async (user: UserClient) =>
    (
      await user.ask('{ notifications(kinds: [THREAD, REPLY, CONVERSATION, POST]) { edges { node { kind post { text } } } } }')
    ).notifications.edges.map(({ node }: { node: { kind: string; post: { text: string } } }) => `${node.kind} ${node.post.text}`);
  await expect.poll(() => notifications(treasurer), patient).toEqual(['THREAD I vote yes']);
  expect(await notifications(chair)).toEqual(['THREAD I vote yes']);
}
