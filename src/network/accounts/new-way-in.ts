import { viewerOf } from '../../gateway/context.ts';
import type { Context } from '../context.ts';

/** A way in outlives a changed password. So the owner hears of each, in case it is a thief's. */
export async function tellOfNewWayIn(context: Context): Promise<void> {
  const { mail, logger } = context.services;
  await mail
    .toUsers([viewerOf(context)], (t) => ({
      subject: t('There is a new way into your account'),
      text: [
        t(
          'A passkey, a recovery code or a provider was added. If that was not you, change your password, then remove or replace it in the settings.',
        ),
      ],
      path: 'settings',
    }))
    // The change is made, and its answer must not get lost.
    .catch((error: unknown) => logger.warn({ err: error }, 'a user could not be told of a new way in'));
}
