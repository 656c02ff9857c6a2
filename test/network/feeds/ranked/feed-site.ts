import { formatPosition } from '../../../../src/events/position.ts';
import { gqlResponse } from '../../../support/graphql-client.ts';
import { useModeratedSite, type Member } from '../../../support/moderated-site.ts';

export interface Entry {
  readonly cursor: string;
  readonly reason: string;
  readonly reasonUser: { readonly handle: string } | null;
  readonly node: { readonly id: string; readonly text: string; readonly author: { readonly handle: string } };
}

interface PageOptions {
  readonly first?: number;
  readonly after?: string | undefined;
  readonly gateway?: 0 | 1;
}

/** A moderated site with two gateways. `feed` is the field's arguments, and a viewer of undefined is a visitor. */
export function useFeedSite(settings: Parameters<typeof useModeratedSite>[0] = {}) {
  const moderated = useModeratedSite({ secondGateway: true, ...settings });
  const { site, join } = moderated;

  async function respond(viewer: Member | undefined, feed: string, { first = 100, after, gateway = 0 }: PageOptions = {}) {
    const query = `query ($after: String, $atLeast: Position) { feed(${feed} first: ${first} after: $after atLeast: $atLeast) {
      edges { cursor reason reasonUser { handle } node { id text author { handle } } } pageInfo { hasNextPage endCursor } } }`;
    const atLeast = formatPosition((await site.system.services.logTail())!);
    return gqlResponse(site.system.urls[gateway], query, { after, atLeast }, viewer?.token);
  }

  async function page(...request: Parameters<typeof respond>) {
    const { data, errors } = await respond(...request);
    if (errors.length > 0) throw new Error(`${errors[0]!.extensions?.code}: ${errors[0]!.message}`);
    const { edges, pageInfo } = data.feed as { edges: Entry[]; pageInfo: { hasNextPage: boolean; endCursor: string } };
    return { edges, texts: edges.map(({ node }) => node.text), ...pageInfo };
  }

  return {
    ...moderated,
    respond,
    page,
    texts: async (...request: Parameters<typeof respond>) => (await page(...request)).texts,
    joinMany: (count: number) => Promise.all(Array.from({ length: count }, () => join())),

    /** Writes a post that each of `fans` then likes. */
    async postLiked(author: Member, text: string, fans: readonly Member[], more?: object): Promise<string> {
      const { id } = await author.post(text, more);
      for (const fan of fans) await fan.act('like', `id: "${id}"`);
      return id;
    },

    async createChannel(owner: Member, access: 'OPEN' | 'INVITATION', members: readonly Member[]): Promise<string> {
      await site.root.ask('mutation { setChannelCreators(creators: EVERYONE) { __typename } }');
      const input = `name: "Club of ${owner.handle} ${access}" access: ${access}`;
      const { id } = (await owner.ask(`mutation { createChannel(input: { ${input} }) { channel { id } } }`)).createChannel.channel;
      for (const member of members) {
        if (access === 'INVITATION') await owner.act('setChannelRole', `id: "${id}" user: "${member.handle}" role: INVITED`);
        const outcome = await member.act('joinChannel', `id: "${id}"`);
        if (outcome !== 'ok') throw new Error(outcome);
      }
      return id;
    },
  };
}
