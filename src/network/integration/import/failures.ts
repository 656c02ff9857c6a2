import { serverMessage } from '../../../i18n/server-message.ts';

/** Why an import ended early. The codes are public. */
export const failureMessages = {
  unrecognized: serverMessage('error.importUnrecognized'),
  'ambiguous-list': serverMessage('error.importAmbiguousList', { header: 'Account address' }),
  damaged: serverMessage('error.importDamaged'),
  encoding: serverMessage('error.importEncoding'),
  'too-complex': serverMessage('error.importTooComplex'),
  'no-space': serverMessage('error.importNoSpace'),
  'storage-quota': serverMessage('error.importStorageQuota'),
  'daily-limit': serverMessage('error.importDailyLimit'),
  'account-inactive': serverMessage('error.importAccountInactive'),
  canceled: serverMessage('error.importCanceled'),
  interrupted: serverMessage('error.importInterrupted'),
} as const;

export type FailureCode = keyof typeof failureMessages;
