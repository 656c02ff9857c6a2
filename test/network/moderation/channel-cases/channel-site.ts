import { gqlResponse } from '../../../support/graphql-client.ts';
import type { Member } from '../../../support/moderated-site.ts';
import { serverKey } from '../../../support/server-api.ts';
import { useClubSite } from '../../content/channels/club-site.ts';

export const handles = (people: readonly { readonly handle: string }[]): string[] => people.map(({ handle }) => handle);

export const report = (by: Member, id: string): Promise<string> => by.act('report', `channelId: "${id}" reason: "Abuse"`);

export const decide = (by: Member, id: string, measures: string, more = ''): Promise<string> =>
  by.act('decideChannel', `id: "${id}" measures: [${measures}] ${more}`);

export const replaceManagers = (by: Member, id: string, { handle }: Member, more = ''): Promise<string> =>
  decide(by, id, 'REPLACE_MANAGERS', `manager: "${handle}" ${more}`);

export const caseOf = async (viewer: Member, id: string, fields: string) =>
  (await viewer.ask(`{ moderation { channelCase(id: "${id}") { ${fields} } } }`)).moderation.channelCase;

export const noticesOf = async (user: Member, fields: string) =>
  (await user.ask(`{ standing { history { ${fields} } } }`)).standing.history;

/** A club site that also has a server key. */
export function useChannelSite(settings: Parameters<typeof useClubSite>[0] = {}) {
  const club = useClubSite(Object.assign(settings, { serverKeys: serverKey }));

  async function asProduct(mutation: string, input: string) {
    const document = `mutation { it: ${mutation}(input: { ${input} }) { channel { id } } }`;
    return (await gqlResponse(club.site.system.urls[0], document, {}, serverKey)).data.it.channel?.id as string;
  }

  async function joinAsModerator(): Promise<Member> {
    const member = await club.join();
    await club.site.root.act('setModerator', `handle: "${member.handle}" moderator: true`);
    return member;
  }

  return { ...club, asProduct, joinAsModerator };
}
