import { printableReason } from '../../network/instance/health/describe.ts';

/** One line of `starling federation check`. */
export interface Finding {
  readonly check: string;
  readonly outcome: 'ok' | 'warning' | 'failed';
  readonly detail: string;
  readonly advice?: string;
}

export const passed = (check: string, detail: string): Finding => ({ check, outcome: 'ok', detail });
export const warned = (check: string, detail: string, advice: string): Finding => ({ check, outcome: 'warning', detail, advice });
export const failed = (check: string, detail: string, advice: string): Finding => ({ check, outcome: 'failed', detail, advice });

/** The error of a connection to several IP addresses has only a code. */
export function reasonOf(error: unknown): string {
  const { message, code = 'the connection failed' } = error as NodeJS.ErrnoException;
  return printableReason(message || code);
}
