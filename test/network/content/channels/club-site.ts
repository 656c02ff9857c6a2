import { beforeAll, expect } from 'vitest';
import { useModeratedSite, type Member } from '../../../support/moderated-site.ts';

export const textsOf = ({ edges }: { edges: { node: { text: string } }[] }): string[] => edges.map(({ node }) => node.text);
export const handlesOf = ({ edges }: { edges: { node: { handle: string } }[] }): string[] => edges.map(({ node }) => node.handle);

/** A site on which everyone can create channels. */
export function useClubSite(settings: Parameters<typeof useModeratedSite>[0] = {}) {
  const { site, join, caseOf, decide } = useModeratedSite(settings);
  beforeAll(() => site.root.ask('mutation { setChannelCreators(creators: EVERYONE) { userErrors { code } } }'));

  /** Creates a channel with a manager and two members, and a user who is outside it. */
  async function openClub(access: 'OPEN' | 'APPROVAL' | 'INVITATION', more = '') {
    const [manager, ann, ben, outsider] = await Promise.all([join(), join(), join(), join()]);
    const created = `mutation { createChannel(input: { name: "The <Committee>", access: ${access} ${more} }) { channel { id viewerRole } } }`;
    const { id, viewerRole } = (await manager.ask(created)).createChannel.channel as { id: string; viewerRole: string };
    expect(viewerRole).toBe('MANAGER');
    const setRole = (user: Member, role: string, by = manager) =>
      by.act('setChannelRole', `id: "${id}" user: "${user.handle}" role: ${role}`);
    const act = (user: Member, mutation: string, input = '') => user.act(mutation, `id: "${id}" ${input}`);
    const read = async (user: Pick<Member, 'ask'>, fields: string) => (await user.ask(`{ channel(id: "${id}") { ${fields} } }`)).channel;
    for (const user of [ann, ben]) expect([await setRole(user, 'INVITED'), await act(user, 'joinChannel')]).toEqual(['ok', 'ok']);
    return {
      id,
      manager,
      ann,
      ben,
      outsider,
      setRole,
      act,
      read,
      roleOf: async (user: Member) => (await read(user, 'viewerRole'))?.viewerRole,
      page: async (user: Pick<Member, 'ask'>) => textsOf((await read(user, 'posts(replies: true) { edges { node { text } } }')).posts),
      post: (user: Member, text: string, input: object = {}) => user.post(text, { channel: id, ...input }),
    };
  }

  return { site, join, caseOf, decide, openClub };
}

export const homeOf = async (user: Member): Promise<string[]> =>
  textsOf((await user.ask('{ homeTimeline { edges { node { text } } } }')).homeTimeline);

export async function notificationsOf(user: Member): Promise<string[]> {
  const { notifications } = await user.ask('{ notifications { edges { node { kind } } } }');
  return notifications.edges.map(({ node }: { node: { kind: string } }) => node.kind);
}

/** Each as its kind and its actor's handle, newest first. */
export async function channelNotificationsOf(user: Member): Promise<string[]> {
  const { notifications } = await user.ask('{ notifications { edges { node { kind actor { handle } } } } }');
  return notifications.edges.map(({ node }: { node: { kind: string; actor: { handle: string } } }) => `${node.kind} ${node.actor.handle}`);
}
