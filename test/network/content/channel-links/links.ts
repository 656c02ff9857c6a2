import type { UserClient } from '../../../support/user-client.ts';

export async function createLink(user: Pick<UserClient, 'ask'>, id: string): Promise<Record<'code' | 'url' | 'expiresAt', string>> {
  return (await user.ask(`mutation { it: createChannelLink(input: { id: "${id}" }) { link { code url expiresAt } } }`)).it.link;
}

export const useLink = (user: Pick<UserClient, 'act'>, code: string) => user.act('joinChannelByLink', `code: "${code}"`);
