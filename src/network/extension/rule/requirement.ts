import type { Member } from '../../../actors/cluster/members.ts';
import type { EventLog } from '../../../events/event-log.ts';
import type { SystemStreamPorts } from '../../model/settings/system-stream.ts';
import { extensionStream } from './events.ts';
import { FollowedSetting } from '../../model/settings/site-setting.ts';
import type { LoadedExtension } from '../module/load.ts';

// An extension's rule runs in gateways, so one that was started without the module would accept forbidden posts. The log therefore records
// which extension is required, and gateways that lack it refuse posts.

/** The name of the required extension, or null if there is none. It is undefined until it is loaded, and no post is accepted before that. */
export const requirement = new FollowedSetting({
  stream: extensionStream,
  events: ['RequiredExtensionChanged'],
  initial: null as string | null | undefined,
  untilLoaded: undefined,
  fromLast: ({ name }) => name,
});

/** Records whether the extension has a rule. Starting with the wrong module must not lift the rule of another extension. */
export async function registerRule({ name, beforePost }: LoadedExtension, ports: SystemStreamPorts): Promise<void> {
  const wanted = beforePost ? name : null;
  await requirement.change(ports, (current) =>
    current === wanted || (current !== null && current !== name) ? [] : [{ type: 'RequiredExtensionChanged', name: wanted }],
  );
}

export function describeMissingExtension(gateway: string, name: string): string {
  return `${gateway} refuses posts, because it lacks the required extension "${name}": restart it with --extension FILE, or run "starling extension remove"`;
}

/** Returns a line for `starling status` about each gateway that refuses posts. */
export async function missingExtensionWarnings(log: EventLog, members: readonly Member[]): Promise<string[]> {
  // An unavailable log is reported separately.
  const { value: name } = await requirement.read(log).catch(() => requirement.empty);
  if (!name) return [];
  return members
    .filter(({ roles, extension }) => roles.includes('gateway') && extension !== name)
    .map((member) => describeMissingExtension(`the gateway ${member.name ?? member.id}`, name));
}
