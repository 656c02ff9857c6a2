import { accept, type CommandDefinition } from '../../../actors/decider.ts';
import { parseHashtag } from '../../../text/entities.ts';
import { parsePostId } from '../../model/post-id.ts';
import { isTrendKind, type Trend } from './events.ts';

type ModerateTrend = Trend & {
  readonly type: 'ModerateTrend';
  readonly removed: boolean;
  /** The actor does not know what other staff members did, so the gateway looks it up. */
  readonly changesNothing: boolean;
};

/** The gateway has checked that the user is a staff member. */
const moderateTrend: CommandDefinition<ModerateTrend, object, never> = {
  type: 'ModerateTrend',
  format: 7,
  parse({ kind, name, removed, changesNothing }) {
    if (!isTrendKind(kind) || typeof name !== 'string' || typeof removed !== 'boolean') return undefined;
    const isValid = (kind === 'post' ? parsePostId(name) : parseHashtag(name)) !== undefined;
    return isValid ? { type: 'ModerateTrend', kind, name, removed, changesNothing: changesNothing === true } : undefined;
  },
  fingerprintFields: ({ kind, name, removed }) => [kind, name, removed],
  conflictKey: () => undefined,
  decide: ({ kind, name, removed, changesNothing }) =>
    changesNothing ? accept() : accept({ type: 'TrendModerated', kind, name, removed }),
};

export const trendCommands = { initial: {}, rejections: [], commands: [moderateTrend], handlers: {} } as const;
