import { storedSignal } from '../../../base/storage.ts';

/** The code of the last invitation opened in this browser, kept until it is used so that a visitor can look around first. */
export const savedInvitation = storedSignal('invitation', '');
