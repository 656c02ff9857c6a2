import { isStorable } from '../../actors/decider.ts';
import { limits } from '../../config/limits.ts';
import type { Random } from '../../platform/random.ts';
import { systemRandom } from '../../platform/random.ts';
import type { CommandContext } from '../command.ts';
import { UsageError } from '../../config/usage-error.ts';
import type { Arguments } from './arguments.ts';
import { askSecret, isAskedByPerson, readFirstLine } from './questions.ts';

// A password is never an argument: everybody on the machine can read the arguments of a process.

export const passwordOption = { generate: { description: 'make a password up and print it, once' } } as const;
export const passwordNotes = [
  'The password is asked for on the terminal, which does not show it. Without a terminal it is the first line of standard input.',
  'It is never an argument, since everybody on the machine can see those.',
] as const;

const silentMs = 2_000;

/** Without letters and digits that look alike: 32 in all. */
const letters = 'abcdefghijkmnpqrstuvwxyz23456789';

/** `generated`: to be shown to the operator. */
export async function readNewPassword(
  { switches }: Arguments,
  context: CommandContext,
): Promise<{ readonly password: string; readonly generated: boolean }> {
  if (switches.has('generate')) return { password: generatePassword(systemRandom), generated: true };
  const password = isAskedByPerson() ? await askTwice(context.interrupts.signal) : await readPassword(context);
  if (password === '') throw new UsageError('no password came: write one to standard input, or let --generate make one up');
  const length = [...password].length;
  if (length < limits.passwordLengthMin || length > limits.passwordLengthMax || !isStorable(password))
    throw new UsageError(`a password has ${limits.passwordLengthMin} to ${limits.passwordLengthMax} characters`);
  return { password, generated: false };
}

async function askTwice(signal: AbortSignal): Promise<string> {
  const password = await askSecret('New password: ', signal);
  if (password !== '' && (await askSecret('The same once more: ', signal)) !== password) throw new UsageError('the two passwords differ');
  return password;
}

/** Says what it waits for where nothing comes: a program may have left its end of the pipe open. */
async function readPassword({ terminal, clock, interrupts: { signal } }: CommandContext): Promise<string> {
  const came = new AbortController();
  void clock.sleep(silentMs, came.signal).then(() => {
    if (!came.signal.aborted) terminal.say('waiting for the password on standard input …');
  });
  return readFirstLine(signal).finally(() => came.abort());
}

/** 100 bits, in groups that can be read out. */
function generatePassword(random: Random): string {
  const all = [...random.bytes(20)].map((byte) => letters[byte % letters.length]!).join('');
  return all.match(/.{5}/g)!.join('-');
}
