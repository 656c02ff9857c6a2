import type { OpenedSession } from '../../../network/identity/accounts/open-session.ts';
import { deleteAccount } from '../../../network/identity/accounts/service/delete.ts';
import { login, logout } from '../../../network/identity/accounts/service/sessions.ts';
import { register } from '../../../network/identity/registration/service/register.ts';
import { imageUrl } from '../../../network/instance/media/urls.ts';
import type { Context } from '../../../network/model/context.ts';
import { loadUserAt } from '../../../network/model/read-your-writes.ts';
import type { Success } from '../../../network/model/result.ts';
import { defineEndpoint } from '../endpoint.ts';
import type { Endpoint } from '../endpoint.ts';
import { fromUserError, unwrap } from '../errors.ts';
import { formatUser, requireUser, userExample, userInput } from '../users.ts';

const name = { description: 'The handle: 1 to 30 of a-z, 0-9 and _.', required: true, example: 'ada' } as const;
const password = { description: 'At least 8 characters.', required: true, secret: true, example: 'correct horse' } as const;

export const accountEndpoints: readonly Endpoint[] = [
  defineEndpoint({
    method: 'POST',
    path: '/session',
    description: 'Signs in. The token goes into the header "Authorization: Bearer TOKEN" of all other requests.',
    ignoresKey: true,
    signedIn: false,
    ignoresInvalidToken: true,
    input: { name, password },
    example: { token: 'st_…', expires_at: '2027-01-17T17:05:00.000Z', ...userExample },
    async run(context, { input }) {
      const opened = await unwrap<OpenedSession>(login(context, { handle: input.name, password: input.password }));
      const { token, expiresAt } = await opened.session;
      return { token, expires_at: new Date(expiresAt).toISOString(), ...(await formatSessionUser(context, opened)) };
    },
  }),
  defineEndpoint({
    method: 'DELETE',
    path: '/session',
    description: 'Signs out: the token is refused from then on.',
    ignoresKey: true,
    signedIn: true,
    example: { ended: true },
    async run(context) {
      await unwrap(logout(context));
      return { ended: true };
    },
  }),
  defineEndpoint({
    method: 'GET',
    path: '/user',
    description: 'Finds a user. Here and elsewhere, "avatar_url" and "header_url" are absent without such a picture.',
    signedIn: false,
    input: { user_id: userInput },
    example: { ...userExample, display_name: 'Ada Lovelace', bio: '', header_url: 'https://example.org/media/e82a…/original' },
    async run(context, { input }) {
      const user = await requireUser(context, input.user_id);
      return {
        ...formatUser(context, user),
        display_name: user.name,
        bio: user.bio,
        ...(user.header && { header_url: imageUrl(context, user.header, 'original') }),
      };
    },
  }),
  defineEndpoint({
    method: 'POST',
    path: '/user',
    description: 'Opens an account. Sign in with POST /rest/session.',
    signedIn: false,
    ignoresInvalidToken: true,
    input: {
      name,
      password,
      invitation: { description: 'The code of an invitation, where one is needed.', secret: true, example: '7kq2m9x4c1vb8n5t' },
      reason: { description: 'Where accounts need approval. Until then the answer is "application-pending".', example: 'I watch birds.' },
    },
    example: userExample,
    async run(context, { input, commandId }) {
      const { name: handle, invitation = null, reason = null } = input;
      const opened = await unwrap<OpenedSession>(register(context, { handle, password: input.password, invitation, reason, commandId }));
      return formatSessionUser(context, opened);
    },
  }),
  defineEndpoint({
    method: 'DELETE',
    path: '/user',
    description: 'Deletes your account: within a second it is gone everywhere. The name is never given again.',
    ignoresKey: true,
    signedIn: true,
    input: { password },
    example: { deleted: true },
    async run(context, { input, commandId }) {
      await unwrap(deleteAccount(context, { password: input.password, commandId }));
      return { deleted: true };
    },
  }),
];

async function formatSessionUser(context: Context, { userId, position }: Success & OpenedSession): Promise<object> {
  const user = await loadUserAt(context, userId, position);
  if (user === null) throw fromUserError({ code: 'user-not-found' });
  return formatUser(context, user);
}
