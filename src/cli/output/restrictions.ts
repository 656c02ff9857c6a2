import { streamOwner, userStreamOf, type StreamName } from '../../events/ids.ts';
import { isChannelId } from '../../network/model/values/channel.ts';
import type { AnyEvent, RestrictionLabel } from '../../network/model/declarations/undo-rule.ts';
import type { CarriedOver } from '../../operations/recover/carry-over.ts';
import { imposerOf } from '../../operations/recover/objection.ts';
import type { Survey } from '../../operations/recover/survey.ts';
import { sanitizeLine } from '../../text/control-characters.ts';
import { counted } from '../../text/counted.ts';

type Names = Pick<Survey, 'accounts' | 'laterHandles' | 'channelNames'>;

/** Returns one line for each channel and user. A user's blocks and mutes are private, so they are only counted. */
export function describeRestrictions(title: string, carried: readonly CarriedOver[], { accounts, channelNames }: Names): string[] {
  const byStream = new Map<StreamName, RestrictionLabel[]>();
  for (const { stream, rule, events } of carried) {
    if (!('describe' in rule)) continue;
    for (const event of events) {
      const [label, imposer] = [rule.describe(event as AnyEvent, isChannelId(streamOwner(stream) ?? '')), imposerOf(rule, event)];
      if (label === undefined) continue;
      const labels = byStream.get(imposer ?? stream) ?? [];
      labels.push(imposer ? { ...label, userId: streamOwner(stream)! } : label);
      byStream.set(imposer ?? stream, labels);
    }
  }

  const lines = [...byStream].map(([stream, labels]) => {
    const owner = streamOwner(stream) ?? '';
    const parts = [...new Set(labels.map(({ noun }) => noun))].map((noun) => {
      const matching = labels.filter((label) => label.noun === noun);
      if (!isChannelId(owner)) return counted(matching.length, noun);
      const handles = matching.flatMap(({ userId }) => (userId ? `@${accounts.get(userStreamOf(userId)) ?? 'deleted'}` : []));
      return handles.length > 0 ? `${noun} of ${[...new Set(handles)].join(', ')}` : noun;
    });
    if (owner === '') return `  The site: ${parts.join('; ')}`;
    const name = isChannelId(owner) ? `Channel "${sanitizeLine(channelNames.get(stream) ?? '')}" (${owner})` : `@${accounts.get(stream)}`;
    return `  ${name}: ${parts.join('; ')}`;
  });
  // The few channels come last, where they stay on the screen.
  return lines.length > 0 ? [title, ...lines.toSorted()] : [];
}

/** Tells the operator how to undo the part that is the damage, and names those who acted on others, most active first. */
export function describeObjections(carried: readonly CarriedOver[], { accounts, laterHandles }: Names): string[] {
  const listed = carried.filter(({ rule }) => 'describe' in rule);
  if (listed.length === 0) return [];
  const counts = new Map<string, number>();
  for (const author of listed.flatMap(({ authors }) => authors)) {
    const handle = author === 'import' ? undefined : (accounts.get(author) ?? laterHandles.get(author));
    const name = handle ? `by:@${handle}` : author === 'import' && 'by:import';
    if (name) counts.set(name, (counts.get(name) ?? 0) + 1);
  }
  const authors = [...counts].toSorted((a, b) => b[1] - a[1]).map(([name]) => name);
  return [
    'If some of these are the damage, recover with --undo-restrictions and a comma-separated list of:',
    '  @USERNAME or CHANNEL_ID  to undo its line above, for example after a takeover. The former password works again.',
    ...(authors.length > 0 ? [`  ${authors.join(', ')}  to undo what that moderator, manager, import or migration did to others.`] : []),
    '  all  to undo everything above, which also revives what members deleted.',
  ];
}
