import { stored } from '../../../base/storage.ts';
import type { WebPushInput } from './operations.generated.ts';

export type PushKinds = Required<Pick<WebPushInput, 'mentions' | 'answers' | 'messages'>>;

/** What this device is told of, and for which session. */
export const pushChoice = stored<{ readonly token: string | null; readonly kinds: PushKinds } | null>('push', null);
