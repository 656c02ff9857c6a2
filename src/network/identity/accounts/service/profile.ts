import { sendCommand } from '../../../../gateway/send-command.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { apiError } from '../../../../gateway/errors.ts';
import { claimImage } from '../../../instance/media/service/claim.ts';
import type { Context } from '../../../model/context.ts';
import { resolveShownUserId } from '../../../model/lookups.ts';
import { waitForAtLeast, type AtLeast } from '../../../model/read-your-writes.ts';
import { fail, toResult, type Result } from '../../../model/result.ts';
import type { ProfileField, UserRow } from '../../../model/rows/user-row.ts';
import { loadViewer } from '../../../model/viewer.ts';
import { profileImageKinds, profileImagesOf, type ProfileImages } from '../events.ts';
import { parseBio, parseName, parseProfileFields } from '../names.ts';
import { parseServerData } from '../../../model/values/data-input.ts';
import { limits } from '../../../../config/limits.ts';

interface UpdateProfileInput {
  readonly name?: string | null;
  readonly bio?: string | null;
  readonly fields?: readonly ProfileField[] | null;
  readonly bot?: boolean | null;
  /** A JSON object. It requires a server key. */
  readonly data?: unknown;
  readonly avatar?: string | null;
  readonly header?: string | null;
  readonly commandId?: string | null;
}

export async function getViewer(context: Context, { atLeast }: AtLeast = {}): Promise<UserRow | null> {
  const { viewerId } = context;
  if (viewerId === null) return null;
  await waitForAtLeast(context, ['network'], atLeast);
  const viewer = await loadViewer({ ...context, viewerId });
  if (viewer === null) throw apiError('UNAUTHENTICATED');
  return viewer;
}

export async function getUser(context: Context, args: { readonly handle: string } & AtLeast): Promise<UserRow | null> {
  await waitForAtLeast(context, ['network'], args.atLeast);
  await context.services.hydration.attachCache(context.loaders);
  const userId = await resolveShownUserId(args.handle, context);
  return userId ? context.loaders.shownUser(userId) : null;
}

export async function updateProfile(context: Context, input: UpdateProfileInput): Promise<Result> {
  const viewerId = viewerOf(context);
  const enteredName = typeof input.name === 'string' ? parseName(input.name) : undefined;
  // An empty name falls back to the handle.
  const name = input.name == null ? undefined : (enteredName ?? (await context.loaders.users.load(viewerId))?.handle);
  const bio = input.bio == null ? undefined : parseBio(input.bio);
  const data = parseServerData(context, input.data, limits.userDataBytesMax);
  const details = {
    ...(input.fields && { fields: parseProfileFields(input.fields) }),
    ...(input.bot != null && { bot: input.bot }),
    ...(data !== undefined && { data }),
  };
  const changed: ProfileImages = {};
  for (const kind of profileImageKinds) {
    const id = input[kind];
    if (id === undefined) continue;
    changed[kind] = id === null ? null : await claimImage(context, kind, { id });
    if (changed[kind] === undefined) return fail('media-not-found', kind);
  }
  const texts = { ...(name !== undefined && { name }), ...(bio !== undefined && { bio }), ...details };
  const command = profileImagesOf(changed)
    ? ({ type: 'ChangeFaces', faces: changed, ...texts } as const)
    : ({ type: 'UpdateProfile', ...texts } as const);
  return toResult(await sendCommand(context, command, input.commandId), 'commandId');
}
