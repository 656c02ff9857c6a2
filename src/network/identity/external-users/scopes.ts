import { apiError } from '../../../gateway/errors.ts';
import type { Session } from '../../../gateway/sessions/sessions.ts';

export type TokenScope =
  | 'POSTS'
  | 'EDITS'
  | 'REACTIONS'
  | 'FOLLOWS'
  | 'CHANNELS'
  | 'PROFILE'
  | 'MESSAGES'
  | 'NOTIFICATIONS'
  | 'SAFETY'
  | 'MODERATION'
  | 'EXTENSION';

/**
 * Call this before any write. A token with scopes needs one of those that are `accepted`, so it can do nothing that names none.
 * @throws FORBIDDEN
 */
export function requireScope({ session }: { readonly session: Session | null }, ...accepted: readonly TokenScope[]): void {
  const granted = session?.scopes;
  if (granted === undefined || accepted.some((scope) => granted.includes(scope))) return;
  throw apiError(
    'FORBIDDEN',
    accepted.length === 0
      ? 'A token with scopes cannot do this. Use a token without scopes, or a server key.'
      : `This token lacks the scope ${accepted.join(' or ')}. Add it to "scopes" in createUserToken.`,
  );
}
