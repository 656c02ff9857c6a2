import { ApiError, ask } from '../../base/api.ts';
import { enterByPass } from './suspension-pass.ts';

const pausesMs = [400, 1_500];

export function newCommandId(): string {
  // `randomUUID` is only there over HTTPS and on localhost.
  return Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, '0')).join('');
}

interface Result {
  readonly result: { readonly pass?: string | null; readonly userErrors: readonly { readonly code: string; readonly message: string }[] };
}

/**
 * Carries out a mutation once, however often it has to be sent: the same `commandId` has no second effect.
 * @throws {ApiError} also with the code of a `userError`.
 */
export async function mutate<T extends object>(document: string, input: object): Promise<T> {
  const variables = { input: { commandId: newCommandId(), ...input } };
  for (const pauseMs of pausesMs) {
    try {
      return await send<T>(document, variables);
    } catch (error) {
      if (!(error instanceof ApiError && error.isPassing)) throw error;
      await new Promise((resolve) => setTimeout(resolve, error.retryAfterMs ?? pauseMs));
    }
  }
  return send<T>(document, variables);
}

/** Sends a mutation a single time. @throws {ApiError} as `mutate` does. */
export async function send<T extends object>(document: string, variables: object = {}): Promise<T> {
  const { result } = await ask<Result>(document, variables);
  const [refusal] = result.userErrors;
  // Each way of logging in may find the account suspended.
  if (result.pass) enterByPass(result.pass);
  if (refusal) throw new ApiError(refusal.message, refusal.code);
  return result as unknown as T;
}
