import type { Command } from '../../actors/decider.ts';
import { userIdOf } from '../../events/ids.ts';
import type { Handle, UserId } from '../../events/ids.ts';
import type { CommandGate, CommandResult } from '../../gateway/context.ts';
import { apiError, hasCode } from '../../gateway/errors.ts';
import { alone } from '../../gateway/siblings.ts';
import type { Siblings } from '../../gateway/siblings.ts';
import { limits } from '../../limits.ts';
import { defaultRates } from '../../rate-settings.ts';
import type { RateName, RateSettings } from '../../rate-settings.ts';
import { entitiesOf } from '../../words/entities.ts';
import type { Context } from '../context.ts';
import { ratedTypes } from './commands.ts';
import { startReports } from './reports.ts';
import type { ReportPorts } from './reports.ts';
import { Tally } from './tally.ts';

// How much one account may do within an hour. Gateways count in memory, and read nothing before an account is over the rate of new ones. Imports and the
// demo talk to the actors themselves, and are not counted.

interface Settings {
  readonly rates?: RateSettings | 'off' | undefined;
  readonly publicUrl?: string | undefined;
}

interface Charge {
  readonly rate: RateName;
  readonly key: string;
  readonly amount: number;
  /** Who is written to. */
  readonly to?: UserId;
}

/** What may allow more than every account may do. */
interface Standing {
  readonly isNew: boolean;
  /** For each charge: does its `to` follow the account? */
  readonly followedBy: readonly boolean[];
}

interface Bill {
  readonly user: UserId;
  readonly charges: readonly Charge[];
  readonly standing?: Standing;
}

const refusals: Record<RateName, (max: number) => string> = {
  posts: (max) => `Your account may post or repost ${max} times an hour.`,
  mentions: (max) => `Your account may mention or answer ${max} people an hour.`,
  unanswered: (max) => `Your account may write ${max} times an hour to somebody who neither follows nor answers you.`,
  messages: (max) => `Your account may send ${max} messages an hour.`,
  follows: (max) => `Your account may follow ${max} people an hour.`,
};

const thisMachine = /^(?:(?:::ffff:)?127\.|::1$)/;

export function startRates(
  ports: ReportPorts & { readonly siblings?: Siblings },
  { rates, publicUrl }: Settings,
): { gate?: CommandGate; stop(): Promise<void> } {
  if (rates === 'off') return { stop: async () => undefined };
  const { perHour, newDays } = rates ?? defaultRates;
  // Who tries Starling out, or measures it, is no spammer. With a public address a proxy on this machine may speak for everybody.
  const sparesThisMachine = rates === undefined && publicUrl === undefined;
  const tally = new Tally(ports.clock);
  const { siblings = alone } = ports;
  // A node with several gateways is the only node.
  const reports = siblings.count === 1 ? startReports(ports, tally) : undefined;
  const waitMs = ({ rate, key, amount }: Charge, isNew: boolean) => tally.waitMs(key, amount, perHour[rate][isNew ? 1 : 0]);

  // Counted before it is sent, and in one place, or a thousand at once would all fit. Without a standing, the account is taken to be new.
  const countOrRefuse = siblings.inFirst('count rates', ({ user, charges, standing }: Bill) => {
    const { isNew = true, followedBy } = standing ?? {};
    const binding = charges.filter(({ to }, index) => !(to && followedBy && (followedBy[index] || tally.has(pairOf(to, user)))));
    const longest = binding.toSorted((a, b) => waitMs(b, isNew) - waitMs(a, isNew))[0]!;
    const retryAfterMs = waitMs(longest, isNew);
    if (retryAfterMs > 0) return { retryAfterMs, may: refusals[longest.rate](perHour[longest.rate][isNew ? 1 : 0]) };
    for (const { key, amount } of charges) tally.add(key, amount);
    return undefined;
  });
  const takeBack = siblings.inFirst('take rates back', (charges: readonly Charge[]) => {
    for (const { key, amount } of charges) tally.takeBack(key, amount);
  });

  async function standingOf(user: UserId, charges: readonly Charge[], { loaders }: Context): Promise<Standing> {
    const follows = async ({ to }: Charge) => to !== undefined && (await loaders.relations.load(to)).followedBy;
    const [row, followedBy] = await Promise.all([loaders.users.load(user), Promise.all(charges.map(follows))]);
    return { isNew: newDays > 0 && (row === null || ports.clock.now() - row.createdAt < newDays * 86_400_000), followedBy };
  }

  async function sendRated(context: Context, user: UserId, command: Command, send: (command: Command) => Promise<CommandResult>) {
    const charges = chargesOf(command, user, context.services.namespace);
    let refusal = await countOrRefuse({ user, charges });
    refusal &&= await countOrRefuse({ user, charges, standing: await standingOf(user, charges, context) });
    if (refusal) {
      const result = await send(Object.assign({ overRate: true }, command));
      if (result.accepted || result.rejection !== 'too-fast') return result;
      const { may, retryAfterMs } = refusal;
      throw apiError('RATE_LIMITED', `${may} Try again in ${Math.ceil(retryAfterMs / 60_000)} min.`, { retryAfterMs });
    }
    let counts = false;
    try {
      const result = await send(command);
      counts = result.accepted && !result.repeated;
      return result;
    } catch (error) {
      counts = hasCode(error, 'TIMEOUT');
      throw error;
    } finally {
      if (counts) for (const { key, amount } of charges) reports?.tell(key, amount);
      else await takeBack(charges);
    }
  }

  return {
    gate(context, command, send) {
      const { viewerId, asker } = context;
      const isFree = viewerId === null || !ratedTypes.has(command.type) || (sparesThisMachine && thisMachine.test(asker.address));
      return isFree ? send(command) : sendRated(context as Context, viewerId, command, send);
    },
    stop: async () => reports?.stop(),
  };
}

const pairOf = (from: UserId, to: UserId): string => `${from} ${to}`;

function chargesOf(command: Command, user: UserId, namespace: string): Charge[] {
  const charge = (rate: RateName, amount = 1) => ({ rate, key: `${rate} ${user}`, amount });
  const unanswered = (to: UserId): Charge => ({ rate: 'unanswered', key: pairOf(user, to), amount: 1, to });
  if (command.type === 'SendMessage') {
    const { to, standing } = command;
    return [charge('messages'), ...(standing === 'answered' ? [] : [charge('mentions', to.length), ...to.map(unanswered)])];
  }
  if (command.type !== 'CreatePost' && command.type !== 'EditPost') return [charge(command.type === 'FollowUser' ? 'follows' : 'posts')];
  // A longer text is refused anyway.
  const { handles } = entitiesOf(command.text.slice(0, limits.postBytesMax));
  const told = new Set(handles.map((handle) => userIdOf(handle as Handle, namespace)));
  if (command.type === 'EditPost') for (const handle of command.formerHandles) told.delete(userIdOf(handle as Handle, namespace));
  const post = command.type === 'CreatePost' ? command : undefined;
  for (const other of [post?.inReplyTo, post?.details?.quote]) if (other?.authorId) told.add(other.authorId);
  told.delete(user);
  // The others in a talk do not count. But who answers only their own posts would reach them again and again with one mention.
  const listeners = (post?.inReplyTo?.authorId === user && post.details?.to) || [];
  const each = [...new Set([...told, ...listeners])].map(unanswered);
  return [charge('posts'), ...(told.size > 0 ? [charge('mentions', told.size)] : []), ...each];
}
