import { accept, defineCommand } from '../../../actors/decider.ts';
import { field } from '../../../events/fields.ts';
import { parseHashtag } from '../../../text/entities.ts';
import { parsePostId } from '../../model/values/post-id.ts';
import { isTrendKind } from './events.ts';

/** The gateway has checked that the user is a staff member. */
const moderateTrend = defineCommand('ModerateTrend', {
  format: 7,
  fields: {
    kind: field.matching(isTrendKind),
    name: field.anyString,
    removed: field.boolean,
    /** The actor does not know what other staff members did, so the gateway looks it up. */
    changesNothing: field.boolean.orElse(false),
  },
  isValid: ({ kind, name }) => (kind === 'post' ? parsePostId(name) : parseHashtag(name)) !== undefined,
  fingerprint: ['kind', 'name', 'removed'],
  decide: ({ kind, name, removed, changesNothing }) =>
    changesNothing ? accept() : accept({ type: 'TrendModerated', kind, name, removed }),
});

export const trendCommands = { initial: {}, rejections: [], commands: [moderateTrend], handlers: {} } as const;
