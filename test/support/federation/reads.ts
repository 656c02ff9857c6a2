import type { UserClient } from '../user-client.ts';
import { eventually } from '../wait-for.ts';
import type { Json } from './scripted-peer.ts';

// GraphQL reads that the federation tests share.

const nodesOf = ({ edges }: Json): Json[] => edges.map(({ node }: Json) => node);

export const postFields =
  'id text visibility editedAt likeCount repostCount author { handle } media { url } poll { voterCount options { text voteCount } }';

export async function relatedHandles(user: UserClient, list: 'followers' | 'following'): Promise<string[]> {
  return nodesOf((await user.ask(`{ viewer { it: ${list}(first: 50) { edges { node { handle } } } } }`)).viewer.it).map(
    ({ handle }) => handle,
  );
}

export async function homePosts(user: UserClient): Promise<Json[]> {
  return nodesOf((await user.ask(`{ it: homeTimeline(first: 50) { edges { node { ${postFields} } } } }`)).it);
}

export async function readPost(user: UserClient, id: string, fields = postFields): Promise<Json> {
  return (await user.ask(`{ post(id: "${id}") { ${fields} } }`)).post;
}

export async function repliesTo(user: UserClient, id: string): Promise<Json[]> {
  return nodesOf((await readPost(user, id, `replies(first: 50) { edges { node { ${postFields} } } }`))['replies']);
}

/** The texts of a post's ancestors or descendants, without placeholders. */
export async function threadTexts(user: UserClient, id: string, lines: 'linesAbove' | 'linesBelow' = 'linesBelow'): Promise<string[]> {
  return (await readPost(user, id, `${lines} { post { text } }`))[lines].flatMap(({ post }: Json) => post?.text ?? []);
}

export function arrivesAtHome(user: UserClient, text: string): Promise<Json> {
  return eventually(
    async () => (await homePosts(user)).find((post) => post['text'].includes(text)),
    `${user.handle} sees "${text}"`,
    60_000,
    100,
  );
}

/** Oldest first. */
export async function messageTexts(user: UserClient, ...others: string[]): Promise<string[]> {
  const { conversation } = await user.ask(
    `{ conversation(with: ${JSON.stringify(others)}) { messages(first: 50) { edges { node { text } } } } }`,
  );
  return conversation
    ? nodesOf(conversation.messages)
        .map(({ text }) => text)
        .toReversed()
    : [];
}

export async function notificationKinds(user: UserClient): Promise<string[]> {
  return nodesOf((await user.ask('{ it: notifications(first: 50) { edges { node { kind } } } }')).it).map(({ kind }) => kind);
}
