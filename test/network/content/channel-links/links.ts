import type { UserClient } from '../../../support/user-client.ts';

export async function createLink(
  user: Pick<UserClient, 'ask'>,
  id: string,
  input = '',
): Promise<Record<'code' | 'url' | 'expiresAt', string>> {
  return (await user.ask(`mutation { it: createChannelLink(input: { id: "${id}" ${input} }) { link { code url expiresAt } } }`)).it.link;
}

export const useLink = (user: Pick<UserClient, 'act'>, code: string) => user.act('joinChannelByLink', `code: "${code}"`);

/** The actors of the user's notifications about their links, newest first. */
export async function linkNoticesOf(user: Pick<UserClient, 'ask'>): Promise<string[]> {
  const { notifications } = await user.ask('{ notifications(kinds: [JOINED_BY_LINK]) { edges { node { actor { handle } } } } }');
  return notifications.edges.map(({ node }: { node: { actor: { handle: string } } }) => node.actor.handle);
}
