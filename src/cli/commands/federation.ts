import type { Finding } from '../../operations/federation/finding.ts';
import type { Peer } from '../../network/federation/stores/peers/service.ts';
import { limits } from '../../config/limits.ts';
import { UsageError } from '../../config/usage-error.ts';
import {
  checkFederationOperation,
  listBudgetsOperation,
  listPeersOperation,
  replaceServerKeyOperation,
  retryDeliveriesOperation,
} from '../../operations/federation/operations.ts';
import { sanitizeLine } from '../../text/control-characters.ts';
import { counted } from '../../text/counted.ts';
import { formatMinute } from '../../text/minute.ts';
import {
  adminOperationTarget,
  existingSystem,
  jsonOption,
  printResult,
  systemSettings,
  type CommandGroup,
  type CommandModule,
} from '../command.ts';
import { domainRuleActions } from './domain-rules.ts';
import { purgeActions } from './domain-purges.ts';

const check: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'federation check',
    summary: 'Test the public URL, TLS, the proxy and WebFinger of a running site.',
    positionals: [
      {
        name: 'ADDRESS',
        optional: true,
        description: 'an account on another server, as name@host, to also test outgoing requests and the clock',
      },
    ],
    options: jsonOption,
    notes: ['The exit code is 1 if a check fails. The command stores nothing, and contacts no other server unless you name an account.'],
  },
  async run(args, context) {
    const [address] = args.positionals;
    const result = await context.doOperation(checkFederationOperation, { address }, await existingSystem(args, { logLevel: 'warn' }));
    const hint =
      result.ok && !address
        ? ['', 'To test outgoing requests too, add an account on another server: starling federation check name@host']
        : [];
    printResult(args, context, result, [...result.findings.flatMap(describeFinding), ...hint].join('\n'));
    return result.ok ? 0 : 1;
  },
};

function describeFinding({ check: name, outcome, detail, advice }: Finding): string[] {
  const label = (outcome === 'failed' ? 'FAILED' : outcome).padEnd(9) + name.padEnd(14);
  return [label + sanitizeLine(detail), ...(advice ? [' '.repeat(label.length) + advice] : [])];
}

const peers: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'federation peers',
    summary: `List up to ${limits.pageSizeMax} servers with their backlog and last error, the failing ones first.`,
    positionals: [{ name: 'TEXT', optional: true, description: 'a part of the host name' }],
    options: jsonOption,
  },
  async run(args, context) {
    const found = (await context.doOperation(listPeersOperation, { search: args.positionals[0] }, await adminOperationTarget(args))).peers;
    const dated = found.map((peer) => ({
      ...peer,
      lastErrorAt: toDate(peer.lastErrorAt),
      deliveredAt: toDate(peer.deliveredAt),
      nextAttemptAt: toDate(peer.nextAttemptAt),
    }));
    return printResult(args, context, { peers: dated }, found.map(describePeer).join('\n') || 'No servers were found.');
  },
};

const toDate = (time: number | null): string | null => (time === null ? null : new Date(time).toISOString());

function describePeer({ host, accounts, backlog, failing, suspended, lastError, lastErrorAt, deliveredAt, nextAttemptAt }: Peer): string {
  const line = (name: string, time: number | null, detail = ''): string[] =>
    time === null ? [] : [`  ${name} at ${formatMinute(time)} UTC${detail}`];
  return [
    `${host}  ${counted(accounts, 'account')}, ${backlog} waiting${suspended ? ', suspended' : failing ? ', FAILING' : ''}`,
    ...line('last delivery', deliveredAt),
    ...line('next attempt', nextAttemptAt),
    ...line(failing ? 'last error' : 'resolved error', lastErrorAt, `: ${sanitizeLine(lastError ?? '')}`),
  ].join('\n');
}

const budgets: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'federation budgets',
    summary: `List the ${limits.pageSizeMax} fullest daily budgets of other servers.`,
    options: jsonOption,
    notes: ['To change their size, start the site with --federation-budget.'],
  },
  async run(args, context) {
    const found = (await context.doOperation(listBudgetsOperation, {}, await adminOperationTarget(args))).budgets;
    const lines = found.map(({ domain, kind, used, size, usedUp, resetsAt }) => {
      const state = usedUp ? `USED UP until ${formatMinute(resetsAt)} UTC` : `${Math.floor((100 * used) / size)}% used`;
      return `${domain}  ${kind.toLowerCase()}: ${state}`;
    });
    const dated = found.map((budget) => ({ ...budget, resetsAt: toDate(budget.resetsAt) }));
    return printResult(args, context, { budgets: dated }, lines.join('\n') || 'No server has used its budgets in the last day.');
  },
};

const retry: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'federation retry',
    summary: 'Send waiting activities now instead of at their next retry.',
    positionals: [{ name: 'HOST', optional: true, description: 'one server (default: all)' }],
    options: jsonOption,
  },
  async run(args, context) {
    const result = await context.doOperation(retryDeliveriesOperation, { host: args.positionals[0] }, await adminOperationTarget(args));
    return printResult(
      args,
      context,
      result,
      result.servers > 0 ? `Retrying ${counted(result.servers, 'server')}.` : 'Nothing is waiting for a retry.',
    );
  },
};

const keyWarning = 'Servers that have cached the old key reject your posts until they fetch the new one, which can take days.';

const replaceKey: CommandModule = {
  spec: {
    ...systemSettings,
    environment: [...systemSettings.environment, 'siteKey'],
    name: 'federation rekey',
    summary: 'Create a new signing key after the site key was lost or stolen.',
    options: { yes: { description: 'confirm the replacement' }, ...jsonOption },
    notes: [keyWarning],
  },
  async run(args, context) {
    if (!args.switches.has('yes')) throw new UsageError(`add --yes to replace the key. ${keyWarning}`);
    const result = await context.doOperation(replaceServerKeyOperation, {}, await existingSystem(args, { logLevel: 'warn' }));
    return printResult(args, context, result, `${result.origin} has a new signing key. Restart all gateways, and make a new backup.`);
  },
};

export const group: CommandGroup = {
  name: 'federation',
  summary: 'Check federation, and block or allow other servers.',
  actions: { check, peers, retry, budgets, ...domainRuleActions, ...purgeActions, rekey: replaceKey },
};
