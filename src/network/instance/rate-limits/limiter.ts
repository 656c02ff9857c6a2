import type { Command, Decider } from '../../../actors/decider.ts';
import { defaultRates, type RateName, type RateSettings } from '../../../config/rate-settings.ts';
import { viewerOf, type CommandGate, type CommandResult, type GatewayContext } from '../../../gateway/context.ts';
import { apiError, hasCode } from '../../../gateway/errors.ts';
import { noSiblings, type Siblings } from '../../../gateway/siblings.ts';
import type { Context, NetworkServices } from '../../model/context.ts';
import { createCharge, type Charge } from './charges.ts';
import { isExempt } from './exemptions.ts';
import { findFellowMembers } from './fellow-members.ts';
import { computeCharges, policyOf, withoutDropped } from './policy.ts';
import { startReplication, type ReplicationPorts } from './replication.ts';
import { SlidingWindowCounters } from './sliding-window.ts';
import { serverMessage } from '../../../i18n/server-message.ts';

// Hourly rate limits per account. Gateways count in memory, and query the database only when an account exceeds the limit for new accounts.
// `starling import` and the demo send commands directly, and are not counted.

interface Ports extends ReplicationPorts {
  /** The decider's command definitions declare how each command is charged. */
  readonly decider: Decider;
  readonly siblings?: Siblings;
}

interface Settings {
  readonly rates?: RateSettings | 'off' | undefined;
  readonly publicUrl?: string | undefined;
}

interface RateLimiter {
  readonly gate?: CommandGate;
  readonly limitUpload: NetworkServices['limitUpload'];
  stop(): Promise<void>;
}

/** The facts that can raise or waive an account's limits. */
interface Allowances {
  readonly isNew: boolean;
  readonly exempt: boolean;
  /** For each charge, whether its recipient follows the account, or is in a private channel with it. */
  readonly isFamiliar: readonly boolean[];
}

interface ChargeRequest {
  readonly charges: readonly Charge[];
  readonly allowances?: Allowances;
}

interface ExceededLimit {
  readonly rate: RateName;
  readonly max: number;
  readonly retryAfterMs: number;
}

/** If `exceededLimit` is set, nothing was counted. Otherwise, all charges were counted except the `dropped` ones. */
interface Verdict {
  readonly exceededLimit?: ExceededLimit;
  readonly dropped: readonly Charge[];
}

const messageIds = {
  posts: 'error.postRateLimit',
  mentions: 'error.mentionRateLimit',
  unanswered: 'error.unansweredRateLimit',
  messages: 'error.messageRateLimit',
  follows: 'error.followRateLimit',
  uploads: 'error.uploadRateLimit',
  profile: 'error.profileRateLimit',
  commands: 'error.actionRateLimit',
} as const;

export function startRateLimiter(ports: Ports, { rates, publicUrl }: Settings): RateLimiter {
  if (rates === 'off') return { limitUpload: (_, upload) => upload(), stop: async () => undefined };
  const { perHour, newDays } = rates ?? defaultRates;
  // Local trials and benchmarks should not be limited. With a public URL, however, a local proxy may be forwarding everyone's requests.
  const exemptsLoopback = rates === undefined && publicUrl === undefined;
  const counters = new SlidingWindowCounters(ports.clock);
  const { siblings = noSiblings } = ports;
  // A node with several gateway processes is never part of a cluster.
  const replication = siblings.count === 1 ? startReplication(ports, counters) : undefined;

  // Commands are counted in one process before they are sent. Otherwise, a concurrent burst would bypass the limit.
  const tryCharge = siblings.inFirst('count rates', (request: ChargeRequest) => applyCharges(counters, perHour, request));
  const refund = siblings.inFirst('take rates back', (charges: readonly Charge[]) => {
    for (const { key, amount } of charges) counters.refund(key, amount);
  });

  async function admit(context: Context, charges: readonly Charge[]): Promise<Verdict> {
    const verdict = await tryCharge({ charges });
    return verdict.exceededLimit
      ? tryCharge({ charges, allowances: await loadAllowances(context, charges, newDays, ports.clock.now()) })
      : verdict;
  }

  /** Runs an admitted action. Its charges are refunded unless it took effect, or may have. */
  async function settle<Result>(charges: readonly Charge[], run: () => Promise<Result>, tookEffect: (result: Result) => boolean) {
    let isCharged = false;
    try {
      const result = await run();
      isCharged = tookEffect(result);
      return result;
    } catch (error) {
      isCharged = hasCode(error, 'TIMEOUT');
      throw error;
    } finally {
      if (isCharged) for (const { key, amount } of charges) replication?.publish(key, amount);
      else await refund(charges);
    }
  }

  async function sendLimited(context: Context, command: Command, send: (command: Command) => Promise<CommandResult>) {
    const policy = policyOf(command, ports.decider);
    if (policy === 'unlimited') return send(command);
    const charges = computeCharges(policy, command, viewerOf(context), context.services.namespace);
    if (context.hasServerKey) return sendExempt(charges.filter(hasRecipient), () => send(command));
    if (context.action?.hasBegun) return sendExempt(charges, () => send(command));
    const { exceededLimit, dropped } = await admit(context, charges);
    if (exceededLimit === undefined) {
      const result = await settle(except(dropped, charges), () => send(withoutDropped(policy, command, dropped)), isNewlyAccepted);
      if (context.action && isNewlyAccepted(result)) context.action.hasBegun = true;
      return result;
    }
    const result = await send(Object.assign({ overRate: true }, command));
    if (result.accepted || result.rejection !== 'too-fast') return result;
    throw toRateLimitError(exceededLimit);
  }

  /** Counts the charges, but refuses nothing. */
  async function sendExempt(charges: readonly Charge[], send: () => Promise<CommandResult>) {
    if (charges.length === 0) return send();
    await tryCharge({ charges, allowances: { isNew: false, exempt: true, isFamiliar: [] } });
    return settle(charges, send, isNewlyAccepted);
  }

  const appliesTo = ({ viewerId, clientInfo }: GatewayContext) => viewerId !== null && !(exemptsLoopback && clientInfo.isLocal);

  return {
    gate: (context, command, send) => (appliesTo(context) ? sendLimited(context as Context, command, send) : send(command)),
    async limitUpload(context, upload) {
      if (!appliesTo(context) || context.hasServerKey) return upload();
      const charges = [createCharge('uploads', viewerOf(context))];
      const { exceededLimit } = await admit(context, charges);
      if (exceededLimit) throw toRateLimitError(exceededLimit);
      return settle(charges, upload, () => true);
    },
    stop: async () => replication?.stop(),
  };
}

/** Without `allowances`, the strictest limits apply and any excess is rejected, so that the caller loads them. */
function applyCharges(counters: SlidingWindowCounters, perHour: RateSettings['perHour'], { charges, allowances }: ChargeRequest): Verdict {
  const maxOf = ({ rate }: Charge) => perHour[rate][(allowances?.isNew ?? true) ? 1 : 0];
  const waitMs = (charge: Charge) => counters.waitMs(charge.key, charge.amount, maxOf(charge));
  const isWaived = ({ waivedBy = [] }: Charge, index: number) =>
    allowances?.isFamiliar[index] === true || waivedBy.some((key) => counters.has(key));
  const exceeded = allowances?.exempt ? [] : charges.filter((charge, index) => waitMs(charge) > 0 && !isWaived(charge, index));
  const dropped = allowances ? exceeded.filter(({ isOptional }) => isOptional) : [];
  const [longest] = except(dropped, exceeded).toSorted((a, b) => waitMs(b) - waitMs(a));
  if (longest) return { exceededLimit: { rate: longest.rate, max: maxOf(longest), retryAfterMs: waitMs(longest) }, dropped };
  for (const { key, amount } of except(dropped, charges)) counters.add(key, amount);
  return { dropped };
}

export async function loadAllowances(context: Context, charges: readonly Charge[], newDays: number, now: number): Promise<Allowances> {
  const [user, { loaders, services }] = [viewerOf(context), context];
  const follows = async ({ to }: Charge) => to !== undefined && (await loaders.relations.load(to)).followedBy;
  const recipients = charges.flatMap(({ to }) => to ?? []);
  const [row, exempt, followedBy, fellows] = await Promise.all([
    loaders.users.load(user),
    isExempt(services.database, user),
    Promise.all(charges.map(follows)),
    findFellowMembers(services.database, user, recipients),
  ]);
  return {
    isNew: newDays > 0 && (row === null || Math.abs(now - row.createdAt) < newDays * 86_400_000),
    exempt,
    isFamiliar: charges.map(({ to }, index) => followedBy[index]! || fellows.includes(to!)),
  };
}

function except(dropped: readonly Charge[], charges: readonly Charge[]): Charge[] {
  return charges.filter(({ key }) => !dropped.some((other) => other.key === key));
}

/** A product's server uses up none of a user's hourly totals. Only whom it wrote to is counted, so that the recipient may write back. */
const hasRecipient = ({ to }: Charge): boolean => to !== undefined;

const isNewlyAccepted = (result: CommandResult): boolean => result.accepted && (!result.repeated || result.noted === true);

function toRateLimitError({ rate, max, retryAfterMs }: ExceededLimit): Error {
  return apiError('RATE_LIMITED', serverMessage(messageIds[rate], { max, minutes: Math.ceil(retryAfterMs / 60_000) }), { retryAfterMs });
}
