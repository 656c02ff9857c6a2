import { expect } from 'vitest';
import { gql, gqlResponse, register } from '../support/graphql-client.ts';
import { serverKey } from '../support/server-api.ts';

// Takes a private channel through its roles and moderation during a rolling upgrade.

const patient = { timeout: 30_000 };

interface Member {
  readonly userId: string;
  readonly token: string;
}

export interface SharedChannel {
  readonly id: string;
  /** The text of its only remaining post. */
  readonly text: string;
  readonly manager: Member;
  readonly member: Member;
  /** One has left, and one is banned. */
  readonly outsiders: readonly Member[];
}

/** Makes every write through the gateway at `url`. `name` must be unique. */
export async function useChannel(name: string, url: string): Promise<SharedChannel> {
  async function act({ token }: Pick<Member, 'token'>, mutation: string, input: string, fields = '') {
    const document = `mutation { result: ${mutation}(input: { ${input} }) { ${fields} userErrors { code } } }`;
    const { data, errors } = await gqlResponse(url, document, {}, token);
    expect([...errors, ...(data?.result.userErrors ?? [])], `${name}: ${document}`).toEqual([]);
    return data.result;
  }
  const server = { token: serverKey };
  const signUp = (handle: string) => register(url, `${handle}_${name}`);
  const [manager, member, guest, applicant] = await Promise.all([signUp('eve'), signUp('fay'), signUp('gus'), signUp('hal')]);
  const { id } = (await act(server, 'createChannel', `name: "${name}" access: APPROVAL`, 'channel { id }')).channel;
  const channel = `id: "${id}"`;
  const setRole = (user: Member, role: string, by: Pick<Member, 'token'> = manager) =>
    act(by, 'setChannelRole', `${channel} user: "${user.userId}" role: ${role}`);
  const post = async (user: Member, text: string): Promise<string> =>
    (await act(user, 'createPost', `channel: "${id}" text: "${text}"`, 'post { id }')).post.id;

  await setRole(manager, 'MANAGER', server);
  await setRole(member, 'INVITED');
  await act(member, 'joinChannel', channel);
  await setRole(guest, 'INVITED');
  await act(guest, 'leaveChannel', channel);
  await setRole(guest, 'MEMBER', server);
  await act(guest, 'leaveChannel', channel);
  for (const answer of ['NONE', 'MEMBER']) {
    await act(applicant, 'joinChannel', channel);
    await setRole(applicant, answer);
  }
  const text = `${name}nightjar`;
  await act(manager, 'pinChannelPost', `id: "${await post(member, text)}"`);
  await act(manager, 'removeChannelPost', `id: "${await post(applicant, `${text} for sale`)}"`);
  await setRole(applicant, 'BANNED');
  for (const role of ['MANAGER', 'MEMBER']) await setRole(member, role);
  await act(manager, 'updateChannel', `${channel} description: "Birds of the night"`);
  for (const suspended of [true, false]) await act(server, 'suspendChannel', `${channel} suspended: ${suspended}`);
  return { id, text, manager, member, outsiders: [guest, applicant] };
}

export function expectOnlyMembersRead(url: string, channel: SharedChannel): Promise<void> {
  return expectOnlyMembersGet(channel, async ({ token }) => {
    const data = await gql(url, `{ channel(id: "${channel.id}") { posts { edges { node { text } } } } }`, {}, token);
    return data.channel?.posts.edges ?? [];
  });
}

/** The channel's posts, search index and owner have survived the upgrade. */
export async function expectUpgradedChannel(url: string, channel: SharedChannel): Promise<void> {
  await expectOnlyMembersRead(url, channel);
  const search = `{ search(type: POSTS, text: "${channel.text}", includeChannels: true) { edges { node { ... on Post { text } } } } }`;
  await expectOnlyMembersGet(channel, async ({ token }) => (await gql(url, search, {}, token)).search.edges);
  const data = await gql(url, `{ channel(id: "${channel.id}") { owner { id } memberCount } }`, {}, channel.member.token);
  expect(data.channel).toEqual({ owner: { id: channel.manager.userId }, memberCount: 2 });
}

async function expectOnlyMembersGet({ text, member, outsiders }: SharedChannel, read: (user: Member) => Promise<unknown>): Promise<void> {
  await expect.poll(() => read(member), patient).toEqual([{ node: { text } }]);
  for (const outsider of outsiders) await expect.poll(() => read(outsider), patient).toEqual([]);
}
