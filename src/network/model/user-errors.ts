import type { Declared } from './feature.ts';

/** Errors that any feature can return. Features declare their own in `errors.ts`. */
export const commonErrors = {
  'account-suspended': 'This account is suspended.',
  'user-not-found': 'There is no such user.',
  'post-not-found': 'There is no such post.',
  'command-id-reused': 'This command id was used for something else.',
};

type CodesOf<Messages> = Messages extends unknown ? keyof Messages : never;

export type UserErrorCode = CodesOf<typeof commonErrors | Declared<'errors'>>;

export interface UserError {
  readonly code: UserErrorCode;
  /** Replaces the code's usual message. */
  readonly message?: string;
  readonly field: readonly string[] | null;
}
