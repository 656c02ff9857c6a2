import { storedSignal } from '../../../base/storage.ts';

/** The handle of a user who has entered an address but not confirmed it. The reminder continues however old the account is. */
export const awaitingConfirmation = storedSignal('address-unconfirmed', '');
