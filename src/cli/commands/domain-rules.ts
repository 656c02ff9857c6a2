import { resolve } from 'node:path';
import type { Operation } from '../../operations/runtime/operation.ts';
import { UsageError } from '../../config/usage-error.ts';
import { writeDomainList } from '../../network/federation/stores/domains/csv.ts';
import type { RuleChangeOutcome } from '../../network/federation/stores/domains/service.ts';
import {
  allowListOperation,
  domainPolicyOperation,
  importDomainRulesOperation,
  removeDomainRuleOperation,
  setDomainRuleOperation,
} from '../../operations/admin/domain-rules.ts';
import { sanitizeLine } from '../../text/control-characters.ts';
import { counted } from '../../text/counted.ts';
import { severities, type Severity } from '../../text/domain-rule.ts';
import { adminOperationTarget, jsonOption, printResult, systemSettings, type CommandContext, type CommandModule } from '../command.ts';
import type { Arguments } from '../terminal/arguments.ts';

const changeOptions = { 'dry-run': { description: 'show the affected accounts and follows, and change nothing' }, ...jsonOption };
const domainArgument = { name: 'DOMAIN', description: 'a domain, which includes its subdomains' };
const skippedShownMax = 10;

const rules: CommandModule = {
  spec: { ...systemSettings, name: 'federation rules', summary: 'List the rules for other servers.', options: jsonOption },
  async run(args, context) {
    const policy = await context.doOperation(domainPolicyOperation, {}, await adminOperationTarget(args));
    const lines = policy.rules.map(({ domain, severity, rejectMedia, rejectReports, comment }) =>
      [severity.padEnd(7), domain, rejectMedia && '[no media]', rejectReports && '[no reports]', sanitizeLine(comment)]
        .filter(Boolean)
        .join('  '),
    );
    return printResult(
      args,
      context,
      policy,
      [...lines, `${counted(lines.length, 'rule')}. Allow-list mode is ${policy.allowList ? 'on' : 'off'}.`].join('\n'),
    );
  },
};

const set: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'federation set',
    summary: 'Block, limit or allow a domain. This replaces its rule.',
    positionals: [
      domainArgument,
      {
        name: 'SEVERITY',
        description:
          'suspend (block everything), limit (show posts only to followers), none (apply only the options) or allow (admit it in allow-list mode)',
      },
    ],
    options: {
      'reject-media': { description: 'do not fetch its images' },
      'reject-reports': { description: 'ignore its reports' },
      comment: { placeholder: 'TEXT', description: 'the reason, which is included in exports' },
      ...changeOptions,
    },
  },
  run: (args, context) =>
    change(args, context, setDomainRuleOperation, {
      domain: args.positionals[0],
      severity: parseSeverity(args.positionals[1]),
      rejectMedia: args.switches.has('reject-media'),
      rejectReports: args.switches.has('reject-reports'),
      comment: args.text['comment'] || undefined,
    }),
};

const remove: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'federation remove',
    summary: "Remove a domain's rule.",
    positionals: [domainArgument],
    options: changeOptions,
  },
  run: (args, context) => change(args, context, removeDomainRuleOperation, { domain: args.positionals[0] }),
};

const allowList: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'federation allowlist',
    summary: 'Set whether the site federates only with allowed domains.',
    positionals: [{ name: 'STATE', description: 'on or off' }],
    options: changeOptions,
  },
  run(args, context) {
    const [state] = args.positionals;
    if (state !== 'on' && state !== 'off') throw new UsageError(`unknown state "${state}": use on or off`);
    return change(args, context, allowListOperation, { allowList: state === 'on' });
  },
};

const importList: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'federation import',
    summary: 'Add the rules of a block list or an allow list. Existing rules are kept.',
    positionals: [{ name: 'FILE', description: "a CSV file in Mastodon's format, or one domain on each line" }],
    options: {
      severity: { placeholder: 'SEVERITY', description: 'for rows that have none: suspend, limit, none or allow' },
      ...changeOptions,
    },
  },
  run(args, context) {
    const input = { file: resolve(args.positionals[0]!), severity: parseSeverity(args.text['severity']) };
    return change(args, context, importDomainRulesOperation, input, ({ covered, skipped, unusedColumns }) => [
      ...(unusedColumns ? [`Ignored these columns: ${sanitizeLine(unusedColumns.join(', '))}.`] : []),
      ...(covered > 0 ? [`Skipped ${counted(covered, 'domain')} that another rule already covers.`] : []),
      ...(skipped.length > 0 ? [`Skipped ${counted(skipped.length, 'invalid or obfuscated row')}, starting with:`] : []),
      ...skipped.slice(0, skippedShownMax).map((row) => `  ${sanitizeLine(row)}`),
    ]);
  },
};

const exportList: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'federation export',
    summary: "Print the block list in Mastodon's CSV format.",
    options: { allowed: { description: 'print the allowed domains instead' } },
  },
  async run(args, context) {
    const policy = await context.doOperation(domainPolicyOperation, {}, await adminOperationTarget(args));
    context.terminal.print(writeDomainList(policy.rules, args.switches.has('allowed') ? 'allowed' : 'blocked').trimEnd());
    return 0;
  },
};

export const domainRuleActions = { rules, set, remove, allowlist: allowList, import: importList, export: exportList };

function parseSeverity(input: string | undefined): Severity | undefined {
  const severity = severities.find((each) => each === input);
  if (severity !== input) throw new UsageError(`unknown severity "${input}": use suspend, limit, none or allow`);
  return severity;
}

async function change<Outcome extends RuleChangeOutcome>(
  args: Arguments,
  context: CommandContext,
  operation: Operation<Outcome>,
  input: object,
  describeMore: (outcome: Outcome) => string[] = () => [],
): Promise<number> {
  const dryRun = args.switches.has('dry-run');
  const outcome = await context.doOperation(operation, { ...input, dryRun }, await adminOperationTarget(args));
  const { accounts, incomingFollows, outgoingFollows } = outcome.impact;
  const lines = [`${dryRun ? 'Would make' : 'Made'} ${counted(outcome.changes, 'change')} to the domain rules.`];
  if (dryRun || accounts > 0)
    lines.push(
      `This restricts ${counted(accounts, 'known account')}.`,
      `  Follows from them to your members: ${incomingFollows}`,
      `  Follows from your members to them: ${outgoingFollows}`,
    );
  return printResult(args, context, outcome, [...lines, ...describeMore(outcome)].join('\n'));
}
