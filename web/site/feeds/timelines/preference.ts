import { storedSignal } from '../../../base/storage.ts';

/** Whether Home and the public timelines include replies on this device. */
export const showsReplies = storedSignal('replies', true);
