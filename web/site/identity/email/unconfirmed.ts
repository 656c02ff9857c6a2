import { storedSignal } from '../../../base/storage.ts';

/** The id of a user who has entered an address but not confirmed it. The reminder continues however old the account is. */
export const awaitingConfirmation = storedSignal('address-unconfirmed', '');
