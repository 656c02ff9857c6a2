import { userStreamOf } from '../../events/ids.ts';
import { isRedacted } from '../../events/redaction.ts';
import { BitSet } from '../../platform/collections/bit-set.ts';
import type { Findings } from './findings.ts';
import type { Check } from './log-walk.ts';
import type { RecordedResponse } from './records.ts';
import { createSorter, type SortContext } from '../sort/sorter.ts';

/** The position of a command's last event. */
type Effect = readonly [commit: number, index: number];
type Response = Pick<RecordedResponse, 'outcome' | 'type'> & { readonly at: Effect | undefined };

/** A sort key offset that puts responses after all commits. */
const responseOffset = 2 ** 52;

/** Compares the responses that clients recorded with the log. An accepted command must appear exactly once, and a rejected one never. */
export async function createAcknowledgedCheck(
  responses: AsyncIterable<RecordedResponse>,
  findings: Findings,
  sorting: SortContext,
): Promise<Check> {
  const commands = createSorter<Effect | Response>(sorting);
  const redacted = new BitSet();
  const facts = { answers: 0, accepted: 0 };
  for await (const { userId, commandId, outcome, position, type } of responses) {
    sorting.signal.throwIfAborted();
    const at = position && ([position.commit, position.index] as const);
    commands.add(`${commandId} of ${userStreamOf(userId)}`, responseOffset + facts.answers, { outcome, type, at });
    facts.answers += 1;
    if (outcome === 'accepted') facts.accepted += 1;
  }

  function check(command: string, { outcome, at, type }: Response, effects: readonly Effect[], order: number): void {
    const description = `${type} ${command}`;
    // Erasure removes the command id, so only the position can be confirmed.
    if (effects.length === 0 && at && redacted.has(at[0])) return;
    if (effects.length === 0) return outcome === 'accepted' ? findings.addFault('acknowledgedMissing', description, order) : undefined;
    const where = effects.map(([commit]) => commit).join(' and ');
    if (effects.length > 1) findings.addFault('acknowledgedTwice', `${description}: in commits ${where}`, order);
    if (outcome === 'rejected') findings.addFault('rejectedDone', `${description}: in commit ${where}`, order);
    if (outcome === 'accepted' && at && !effects.some(([commit, index]) => commit === at[0] && index === at[1]))
      findings.addFault('acknowledgedElsewhere', `${description}: in commit ${where}, and not in commit ${at[0]}`, order);
  }

  return {
    visit({ commit, stream, metadata, events }) {
      if (metadata && isRedacted({ metadata })) redacted.add(commit);
      else if (metadata) commands.add(`${metadata.commandId} of ${stream}`, commit, [commit, events.length - 1]);
    },
    async finish() {
      await commands.drain('acknowledged commands', (command) => {
        const effects: Effect[] = [];
        return { take: (record, order) => ('outcome' in record ? check(command, record, effects, order) : void effects.push(record)) };
      });
      findings.markChecked('acknowledged commands', facts);
    },
  };
}
