import { changeDomainRulesMutation, type ChangeDomainRulesInput, type DomainRuleInput } from './operations.generated.ts';
import { mutateOnce } from '../../model/mutate.ts';

export type Totals = Record<'changes' | 'accounts' | 'incomingFollows' | 'outgoingFollows', number>;

/** These stay below the limits on the size of a request and on the number of its values. */
const batchRulesMax = 400;
const batchBytesMax = 100_000;

/** Sends a long list in several requests, and adds up their results. */
export async function sendChange(input: ChangeDomainRulesInput): Promise<Totals> {
  const totals = { changes: 0, accounts: 0, incomingFollows: 0, outgoingFollows: 0 };
  for (const set of toBatches(input.set ?? [])) {
    const { changes, impact } = await mutateOnce(changeDomainRulesMutation, { input: { ...input, set } });
    totals.changes += changes!;
    for (const name of ['accounts', 'incomingFollows', 'outgoingFollows'] as const) totals[name] += impact![name];
  }
  return totals;
}

function toBatches(rules: readonly DomainRuleInput[]): DomainRuleInput[][] {
  const batches: DomainRuleInput[][] = [[]];
  let bytes = 0;
  for (const rule of rules) {
    const size = new TextEncoder().encode(JSON.stringify(rule)).length;
    bytes += size;
    if (bytes > batchBytesMax || batches.at(-1)!.length === batchRulesMax) {
      batches.push([]);
      bytes = size;
    }
    batches.at(-1)!.push(rule);
  }
  return batches;
}
