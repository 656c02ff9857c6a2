import type { Acknowledged, CommandField, RetryingClient } from './retrying-client.ts';

/** For each command, a query and a check that its effect is visible. */
const checks: Readonly<Partial<Record<CommandField, readonly [query: string, shows: (found: Found, input: Input) => boolean]>>> = {
  createPost: [
    'query ($postId: ID!, $atLeast: Position) { post(id: $postId, atLeast: $atLeast) { text } }',
    ({ post }, { text }) => post?.text === text,
  ],
  deletePost: ['query ($id: ID!, $atLeast: Position) { post(id: $id, atLeast: $atLeast) { text } }', ({ post }) => post === null],
  follow: [
    'query ($handle: String!, $atLeast: Position) { user(handle: $handle, atLeast: $atLeast) { viewerFollows } }',
    ({ user }) => user?.viewerFollows === true,
  ],
  unfollow: [
    'query ($handle: String!, $atLeast: Position) { user(handle: $handle, atLeast: $atLeast) { viewerFollows } }',
    ({ user }) => user?.viewerFollows === false,
  ],
};

interface Found {
  readonly post?: { readonly text: string } | null;
  readonly user?: { readonly viewerFollows: boolean } | null;
}

interface Input {
  readonly text?: string;
}

/**
 * Checks read-your-writes for an acknowledged command.
 * @throws if its effect is not visible.
 */
export async function readBack(
  client: RetryingClient,
  field: CommandField,
  input: Input,
  { position, postId }: Acknowledged,
): Promise<void> {
  const check = checks[field];
  if (check === undefined) return;
  const [query, shows] = check;
  const found = await client.read<Found>(query, { ...input, postId, atLeast: position });
  if (!shows(found, input)) throw new Error(`${client.handle} does not see their own ${field}: ${JSON.stringify({ input, found })}`);
}
