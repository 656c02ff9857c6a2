import { userStreamOf } from '../../events/ids.ts';
import type { Findings } from './findings.ts';
import type { Check } from './log-walk.ts';
import type { CommandAnswer } from './records.ts';
import { createSorter } from './sorter.ts';
import type { Sorting } from './sorter.ts';

/** Where the last event of a command stands. */
type Effect = readonly [commit: number, index: number];
type Answer = Pick<CommandAnswer, 'outcome' | 'type'> & { readonly at: Effect | undefined };

/** Answers are sorted after all commits. */
const firstAnswer = 2 ** 52;

/** Compares the answers that clients got with the log: an accepted command has one effect, a rejected one none. */
export async function createAcknowledgedCheck(answers: AsyncIterable<CommandAnswer>, findings: Findings, sorting: Sorting): Promise<Check> {
  const commands = createSorter<Effect | Answer>(sorting);
  const facts = { answers: 0, accepted: 0 };
  for await (const { userId, commandId, outcome, position, type } of answers) {
    sorting.signal.throwIfAborted();
    const at = position && ([position.commit, position.index] as const);
    commands.add(`${commandId} of ${userStreamOf(userId)}`, firstAnswer + facts.answers, { outcome, type, at });
    facts.answers += 1;
    if (outcome === 'accepted') facts.accepted += 1;
  }

  function check(command: string, { outcome, at, type }: Answer, effects: readonly Effect[], order: number): void {
    const what = `${type} ${command}`;
    if (effects.length === 0) return outcome === 'accepted' ? findings.found('acknowledgedMissing', what, order) : undefined;
    const where = effects.map(([commit]) => commit).join(' and ');
    if (effects.length > 1) findings.found('acknowledgedTwice', `${what}: in commits ${where}`, order);
    if (outcome === 'rejected') findings.found('rejectedDone', `${what}: in commit ${where}`, order);
    if (outcome === 'accepted' && at && !effects.some(([commit, index]) => commit === at[0] && index === at[1]))
      findings.found('acknowledgedElsewhere', `${what}: in commit ${where}, and not in commit ${at[0]}`, order);
  }

  return {
    visit({ commit, stream, metadata, events }) {
      if (metadata) commands.add(`${metadata.commandId} of ${stream}`, commit, [commit, events.length - 1]);
    },
    async finish() {
      await commands.drain('acknowledged commands', (command) => {
        const effects: Effect[] = [];
        return { take: (note, order) => ('outcome' in note ? check(command, note, effects, order) : void effects.push(note)) };
      });
      findings.looked('acknowledged commands', facts);
    },
  };
}
