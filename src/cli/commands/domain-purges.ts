import { UsageError } from '../../config/usage-error.ts';
import type { PurgeOutcome } from '../../network/federation/stores/purges/service.ts';
import { listPurgesOperation, purgeDomainOperation } from '../../operations/federation/operations.ts';
import { counted } from '../../text/counted.ts';
import { formatMinute } from '../../text/minute.ts';
import { adminOperationTarget, jsonOption, printResult, systemSettings, type CommandModule } from '../command.ts';
import { askOnTerminal, isInteractive } from '../terminal/prompts.ts';

const purge: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'federation purge',
    summary: "Delete a domain's posts, messages, reactions, follows, reports and profiles.",
    positionals: [{ name: 'DOMAIN', description: 'a domain, which includes its subdomains' }],
    options: {
      'dry-run': { description: 'count what would be deleted, and change nothing' },
      yes: { description: 'do not ask for confirmation' },
      ...jsonOption,
    },
    notes: [
      'This cannot be undone. The purge runs in the background while the site runs with --federation, and continues after a restart.',
      'The next erasure removes the content from the files.',
    ],
  },
  async run(args, context) {
    const [dryRun, isConfirmed] = [args.switches.has('dry-run'), args.switches.has('yes')];
    if (!dryRun && !isConfirmed && !isInteractive()) throw new UsageError('a purge cannot be undone: add --yes, or try it with --dry-run');
    const target = await adminOperationTarget(args);
    const run = (isPreview: boolean) =>
      context.doOperation(purgeDomainOperation, { domain: args.positionals[0], dryRun: isPreview }, target);
    if (!dryRun && !isConfirmed) {
      const preview = await run(true);
      context.terminal.notice(describeOutcome('This will purge', preview));
      const answer = await askOnTerminal(`This cannot be undone. Type ${preview.domain} to purge it: `, context.interrupts.signal);
      if (answer.trim() !== preview.domain) {
        context.terminal.notice('Nothing was deleted.');
        return 1;
      }
    }
    const outcome = await run(dryRun);
    const text = dryRun
      ? describeOutcome('Would purge', outcome)
      : `${describeOutcome('Purging', outcome)}\nTo see the progress, run: starling federation purges`;
    return printResult(args, context, outcome, text);
  },
};

function describeOutcome(verb: string, { domain, impact, suspended }: PurgeOutcome): string {
  return [
    `${verb} ${counted(impact.accounts, 'account')} of ${impact.hosts.join(', ') || domain}.`,
    `  Posts: ${impact.posts}`,
    `  Direct messages: ${impact.messages}`,
    `  Likes and reposts: ${impact.reactions}`,
    `  Follows in both directions: ${impact.follows}`,
    `  Reports that they filed: ${impact.reports}`,
    ...(suspended ? [] : [`${domain} is not suspended, so it can send new content.`]),
  ].join('\n');
}

const purges: CommandModule = {
  spec: { ...systemSettings, name: 'federation purges', summary: 'Show the progress of recent purges.', options: jsonOption },
  async run(args, context) {
    const found = (await context.doOperation(listPurgesOperation, {}, await adminOperationTarget(args))).purges;
    const lines = found.map(({ domain, accounts, purgedAccounts, finishedAt }) =>
      finishedAt === null
        ? `${domain}  ${purgedAccounts} of ${counted(accounts, 'account')} done`
        : `${domain}  ${counted(accounts, 'account')}, finished at ${formatMinute(finishedAt)} UTC`,
    );
    const dated = found.map((each) => ({
      ...each,
      startedAt: new Date(each.startedAt),
      finishedAt: each.finishedAt === null ? null : new Date(each.finishedAt),
    }));
    return printResult(args, context, { purges: dated }, lines.join('\n') || 'No domain was purged in the last week.');
  },
};

export const purgeActions = { purge, purges };
