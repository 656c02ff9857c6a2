import { isStorable } from '../../actors/decider.ts';
import { limits } from '../../config/limits.ts';
import { systemRandom, type Random } from '../../platform/random.ts';
import type { CommandContext } from '../command.ts';
import { UsageError } from '../../config/usage-error.ts';
import type { Arguments } from './arguments.ts';
import { askSecret, isInteractive, readFirstLine } from './prompts.ts';

export const passwordOption = { generate: { description: 'generate a random password and print it once' } } as const;
export const passwordNotes = [
  'On a terminal, the command prompts for the password without showing it. Otherwise it reads the first line of standard input.',
  "You cannot pass the password as an argument, because every user of the machine can see a process's arguments.",
] as const;

const hintDelayMs = 2_000;

/** 32 characters, excluding letters and digits that look alike. */
const alphabet = 'abcdefghijkmnpqrstuvwxyz23456789';

/** If `generated` is true, the caller must show the password to the operator. */
export async function readNewPassword(
  { switches }: Arguments,
  context: CommandContext,
): Promise<{ readonly password: string; readonly generated: boolean }> {
  if (switches.has('generate')) return { password: generatePassword(systemRandom), generated: true };
  const password = isInteractive() ? await askTwice(context.interrupts.signal) : await readPassword(context);
  if (password === '') throw new UsageError('no password was given: write one to standard input, or use --generate');
  const length = [...password].length;
  if (length < limits.passwordLengthMin || length > limits.passwordLengthMax || !isStorable(password))
    throw new UsageError(`the password must have ${limits.passwordLengthMin} to ${limits.passwordLengthMax} characters`);
  return { password, generated: false };
}

async function askTwice(signal: AbortSignal): Promise<string> {
  const password = await askSecret('New password: ', signal);
  if (password !== '' && (await askSecret('Repeat the password: ', signal)) !== password)
    throw new UsageError('the passwords do not match');
  return password;
}

/** Prints a hint if no input arrives, because the calling program may have left the pipe open by mistake. */
async function readPassword({ terminal, clock, interrupts: { signal } }: CommandContext): Promise<string> {
  const received = new AbortController();
  void clock.sleep(hintDelayMs, received.signal).then(() => {
    if (!received.signal.aborted) terminal.notice('waiting for the password on standard input …');
  });
  return readFirstLine(signal).finally(() => received.abort());
}

/** Generates 100 random bits, in groups that are easy to read aloud. */
function generatePassword(random: Random): string {
  const all = [...random.bytes(20)].map((byte) => alphabet[byte % alphabet.length]!).join('');
  return all.match(/.{5}/g)!.join('-');
}
