import { fastify, type FastifyRequest } from 'fastify';
import mercurius, { type IResolvers } from 'mercurius';
import { limits } from '../../src/config/limits.ts';
import { stopPretenuring } from '../../src/platform/pretenuring.ts';
import type { Peer, Post } from './peer.ts';

const schema = `
  type Query { homeTimeline(first: Int = 20): PostConnection! }
  type Mutation { createPost(input: CreatePostInput!): PostPayload! }
  input CreatePostInput { text: String! commandId: String }
  type PostPayload { commandId: String! position: String! userErrors: [UserError!]! }
  type UserError { code: String! message: String! }
  type PostConnection { edges: [PostEdge!]! pageInfo: PageInfo! }
  type PostEdge { cursor: String! node: Post! }
  type PageInfo { hasNextPage: Boolean! endCursor: String position: String! }
  type Post { id: ID! text: String! createdAt: String! author: User! }
  type User { id: ID! handle: String! name: String! }
`;

interface Viewer {
  readonly viewer: string;
}

export interface PeerGateway {
  readonly port: number;
  close(): Promise<void>;
}

/** Takes a resolver's context, and returns the user's id. */
export const viewerIn = (context: unknown): string => (context as Viewer).viewer;

/** Serves posts, and home timelines without counts. */
export function servePeer(peer: Peer): Promise<PeerGateway> {
  return serveGraphql(peer, schema, {
    Query: {
      homeTimeline: async (_: unknown, { first }: { first: number }, context: unknown) =>
        connectionOf(await peer.homeTimeline(viewerIn(context), first + 1), first),
    },
    Mutation: {
      async createPost(_: unknown, { input }: { input: { text: string; commandId?: string } }, context: unknown) {
        const id = await peer.createPost(viewerIn(context), input.text, input.commandId);
        return { commandId: id, position: id, userErrors: [] };
      },
    },
  });
}

/** Uses Fastify with Starling's settings, and Mercurius with JIT-compiled documents. */
export async function serveGraphql(peer: Pick<Peer, 'findSession'>, typeDefs: string, resolvers: IResolvers): Promise<PeerGateway> {
  // Caches valid sessions, as Starling does.
  const sessions = new Map<string, string>();
  const viewerOf = async ({ headers }: FastifyRequest): Promise<Viewer> => {
    const token = headers.authorization?.slice('Bearer '.length) ?? '';
    const viewer = sessions.get(token) ?? (await peer.findSession(token));
    if (viewer === undefined) throw new mercurius.ErrorWithProps('Log in first.');
    sessions.set(token, viewer);
    return { viewer };
  };
  const app = fastify({
    bodyLimit: limits.bodyBytesMax,
    requestTimeout: limits.requestTimeoutMs,
    connectionTimeout: limits.connectionSilentMs,
    keepAliveTimeout: limits.keepAliveTimeoutMs,
    forceCloseConnections: true,
    http: { headersTimeout: limits.headersTimeoutMs },
  });
  await app.register(mercurius, { schema: typeDefs, jit: 1, context: viewerOf, resolvers });
  const url = new URL(await app.listen({ host: '127.0.0.1', port: 0 }));
  stopPretenuring();
  return { port: Number(url.port), close: () => app.close() };
}

/** `posts` has one extra element if there is a next page. */
function connectionOf(posts: readonly Post[], first: number) {
  const shown = posts.slice(0, first);
  return {
    edges: shown.map((post) => ({ cursor: post.id, node: { ...post, createdAt: post.createdAt.toISOString() } })),
    pageInfo: { hasNextPage: posts.length > first, endCursor: shown.at(-1)?.id, position: shown[0]?.id ?? '' },
  };
}
