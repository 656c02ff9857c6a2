import Papa from 'papaparse';
import { readFile, stat } from 'node:fs/promises';
import { optional, oneOf, booleanArg, defineOperation, pathArg, textArg } from '../runtime/operation.ts';
import type { Node } from '../../node/node.ts';
import type { RuleChange } from '../../network/federation/stores/domains/plan.ts';
import { changeDomainRules, getDomainPolicy, type RuleChangeOutcome } from '../../network/federation/stores/domains/service.ts';
import { readDomainList } from '../../text/domain-list.ts';
import { severities } from '../../text/domain-rule.ts';
import type { OperationContext } from '../runtime/context.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { asOperator, toOperationError } from './as-operator.ts';
import { decodeFile, encodingAdvice } from '../../text/decoder.ts';
import { describeUnclear } from '../../text/list-table.ts';

const listBytesMax = 32 * 1024 * 1024;

async function change(node: Node, context: OperationContext, input: RuleChange & { readonly dryRun: boolean }): Promise<RuleChangeOutcome> {
  const result = await changeDomainRules(asOperator(node, context), input);
  if (!result.ok) throw toOperationError(result);
  return { changes: result.changes, impact: result.impact };
}

export const domainPolicyOperation = defineOperation('domain-policy', {}, (node, _, context) => getDomainPolicy(asOperator(node, context)));

export const setDomainRuleOperation = defineOperation(
  'set-domain-rule',
  {
    domain: textArg,
    severity: oneOf(severities),
    rejectMedia: booleanArg,
    rejectReports: booleanArg,
    comment: optional(textArg),
    dryRun: booleanArg,
  },
  (node, { dryRun, comment = '', ...rule }, context) => change(node, context, { set: [{ ...rule, comment }], dryRun }),
);

export const removeDomainRuleOperation = defineOperation(
  'remove-domain-rule',
  { domain: textArg, dryRun: booleanArg },
  async (node, { domain, dryRun }, context) => {
    const outcome = await change(node, context, { remove: [domain], dryRun });
    if (outcome.changes > 0) return outcome;
    throw new OperationFailed('NOT_FOUND', `${JSON.stringify(domain)} has no rule of its own: see "starling federation rules"`);
  },
);

export const allowListOperation = defineOperation('allowlist', { allowList: booleanArg, dryRun: booleanArg }, (node, input, context) =>
  change(node, context, input),
);

export const importDomainRulesOperation = defineOperation(
  'import-domain-rules',
  { file: pathArg, severity: optional(oneOf(severities)), dryRun: booleanArg },
  async (node, { file, severity: defaultSeverity, dryRun }, context) => {
    const { rules, skipped, unusedColumns, unclear } = readDomainList(await readList(file), Papa);
    if (unclear) throw new OperationFailed('BAD_FILE', `${file}:${unclear.line}: ${describeUnclear(unclear.column)}`);
    if (rules.length === 0)
      throw new OperationFailed('BAD_FILE', `${file} contains no domains: use Mastodon's CSV format, or one domain on each line`);
    const set = rules.map(({ severity = defaultSeverity, ...rule }) => {
      if (severity) return { ...rule, severity };
      throw new OperationFailed('BAD_FILE', `${file} does not say what to do with ${rule.domain}: add --severity suspend, limit or allow`);
    });
    const outcome = await change(node, context, { set, keepExisting: true, dryRun });
    return { ...outcome, covered: set.length - outcome.changes, skipped, ...(unusedColumns.length > 0 && { unusedColumns }) };
  },
);

async function readList(file: string): Promise<string> {
  const text = decodeFile(await readListBytes(file));
  if (text === undefined) throw new OperationFailed('BAD_FILE', `${file} is not UTF-8: ${encodingAdvice}`);
  return text;
}

async function readListBytes(file: string): Promise<Buffer> {
  try {
    const found = await stat(file);
    if (found.isFile() && found.size <= listBytesMax) return await readFile(file);
  } catch (error) {
    throw new OperationFailed('BAD_FILE', `the server cannot read the list: ${(error as Error).message}`);
  }
  throw new OperationFailed('BAD_FILE', `${file} must be a regular file of at most ${listBytesMax / 1024 ** 2} MiB`);
}
