import type { OpenedSession } from '../../../network/identity/accounts/open-session.ts';
import { deleteAccount } from '../../../network/identity/accounts/service/delete.ts';
import { login, logout } from '../../../network/identity/accounts/service/sessions.ts';
import { register } from '../../../network/identity/registration/service/register.ts';
import { imageUrl } from '../../../network/instance/media/urls.ts';
import type { Context } from '../../../network/model/context.ts';
import { loadUserAt } from '../../../network/model/read-your-writes.ts';
import type { Success } from '../../../network/model/result.ts';
import { defineEndpoint, type Endpoint } from '../endpoint.ts';
import { fromUserError, unwrap } from '../errors.ts';
import { formatUser, requireUser, userExample, userInput } from '../users.ts';

const name = {
  description: 'The handle: 1 to 30 characters from a-z, 0-9 and _, with single dots inside.',
  required: true,
  example: 'ada',
} as const;
const password = { description: 'At least 8 characters.', required: true, secret: true, example: 'correct horse' } as const;

export const accountEndpoints: readonly Endpoint[] = [
  defineEndpoint({
    method: 'POST',
    path: '/session',
    scope: 'any',
    description: 'Logs in and returns a token. Send it with other requests in the header "Authorization: Bearer TOKEN".',
    ignoresIdempotencyKey: true,
    requiresLogin: false,
    createsSession: true,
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
    scope: 'any',
    description: 'Logs out and revokes the token.',
    ignoresIdempotencyKey: true,
    requiresLogin: true,
    example: { ended: true },
    async run(context) {
      await unwrap(logout(context));
      return { ended: true };
    },
  }),
  defineEndpoint({
    method: 'GET',
    path: '/user',
    description: 'Returns a user. All responses omit "avatar_url" and "header_url" if the user has no such image.',
    requiresLogin: false,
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
    description: 'Creates an account. To get a token, log in with POST /rest/session.',
    requiresLogin: false,
    createsSession: true,
    input: {
      name,
      password,
      invitation: { description: 'An invitation code, if the site requires one.', secret: true, example: '7kq2m9x4c1vb8n5t' },
      reason: {
        description: 'Why you want to join, if the site requires approval. You get the error "application-pending" until you are approved.',
        example: 'I watch birds.',
      },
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
    description: 'Deletes your account. It disappears everywhere within a second, and its handle cannot be registered again.',
    ignoresIdempotencyKey: true,
    requiresLogin: true,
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
