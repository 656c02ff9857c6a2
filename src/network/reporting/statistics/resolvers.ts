import type { EventType } from '../../../events/event-types.ts';
import { limits } from '../../../config/limits.ts';
import type { RunRow } from '../../../projections/statistics/queries.ts';
import { Edge, connectionOf, pageRange } from '../../../gateway/connections.ts';
import type { PageArguments } from '../../../gateway/connections.ts';
import type { AtLeast } from '../../model/read-your-writes.ts';
import type { Context } from '../../model/context.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import { waitForAtLeast } from '../../model/read-your-writes.ts';

interface Measured {
  readonly amount: number;
  readonly elapsedSeconds: number;
}

interface Rate {
  readonly type: string;
  readonly amount: number;
  readonly perSecond: number;
  readonly peakPerSecond: number;
}

/** All others are private, new ones too. On a small network, whoever sees such a count rise can guess who it was, and about whom. */
const publicTypes: ReadonlySet<string> = new Set<EventType>([
  'RunStarted',
  'RunEnded',
  'CommandNoted',
  'UserRegistered',
  'ProfileChanged',
  'PasswordChanged',
  'SessionsEnded',
  'AccountSuspended',
  'AccountRestored',
  'AccountDeleted',
  'UserFollowed',
  'UserUnfollowed',
  'PostCreated',
  'PostEdited',
  'PostDeleted',
  'PostPinned',
  'PostUnpinned',
  'PostLiked',
  'PostUnliked',
  'PostReposted',
  'RepostUndone',
]);

/** For all but operators the private types are one. */
function byType({ byType: rates }: { readonly byType: readonly Rate[] }, _: unknown, { services, viewerId }: Context): readonly Rate[] {
  const hidden = rates.filter(({ type }) => !publicTypes.has(type));
  if (hidden.length === 0 || services.operators.has(viewerId)) return rates;
  const sum = hidden.reduce((one, other) => ({
    type: '',
    amount: one.amount + other.amount,
    perSecond: one.perSecond + other.perSecond,
    peakPerSecond: Math.max(one.peakPerSecond, other.peakPerSecond),
  }));
  return [...rates.filter((rate) => !hidden.includes(rate)), { ...sum, type: 'Private' }];
}

const speed = ({ amount, elapsedSeconds }: Measured) => (elapsedSeconds === 0 ? 0 : amount / elapsedSeconds);

export const statistics = {
  Query: {
    async statistics(_: unknown, { atLeast }: AtLeast, context: Context) {
      await waitForAtLeast(context, ['statistics'], atLeast);
      return context.services.readModel.statistics();
    },
  },

  Statistics: {
    speed,
    async runs(_: unknown, args: PageArguments, { services }: Context) {
      const page = await services.readModel.runs(pageRange(args, 'runs', services.logId));
      return connectionOf(page, services.logId, (run) => new Edge('runs', run.position, run.id, run));
    },
  },

  Run: { speed, byType, label: (run: RunRow) => (run.label === '' ? null : run.label) },

  ThroughputSample: { byType },

  Subscription: {
    throughput(_: unknown, { everyMs }: { everyMs: number }, { services }: Context) {
      const { throughputEveryMsMin, throughputEveryMsMax } = limits;
      if (everyMs < throughputEveryMsMin || everyMs > throughputEveryMsMax)
        throw badUserInput(`"everyMs" is ${throughputEveryMsMin} to ${throughputEveryMsMax}, not ${everyMs}.`);
      return services.throughput.open(everyMs);
    },
  },
};
