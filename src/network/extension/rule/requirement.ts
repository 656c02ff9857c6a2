import type { Member } from '../../../actors/cluster/members.ts';
import type { EventLog, ExpectedVersion } from '../../../events/event-log.ts';
import { appendSystemEvent, readLastEvent, type SystemStreamPorts } from '../../model/system-stream.ts';
import { extensionStream } from './events.ts';

// An extension's rule runs in gateways, so one that was started without the module would accept forbidden posts. The log therefore records
// which extension is required, and gateways that lack it refuse posts.

export interface Requirement {
  /** Null if no extension is required. */
  readonly name: string | null;
  readonly head: ExpectedVersion;
}

/** @throws {LogUnavailable} */
export async function readRequirement(log: EventLog): Promise<Requirement> {
  const { head, event } = await readLastEvent(log, extensionStream, 'RequiredExtensionChanged');
  return { name: event?.name ?? null, head };
}

/** Replaces `current`. Returns false if another node changed it first. */
export async function changeRequirement(ports: SystemStreamPorts, current: Requirement, name: string | null): Promise<boolean> {
  return (await appendSystemEvent(ports, extensionStream, current.head, { type: 'RequiredExtensionChanged', name })) !== undefined;
}

export function describeMissingExtension(gateway: string, name: string): string {
  return `${gateway} refuses posts, because it lacks the required extension "${name}": restart it with --extension FILE, or run "starling extension remove"`;
}

/** Returns a line for `starling status` about each gateway that refuses posts. */
export async function missingExtensionWarnings(log: EventLog, members: readonly Member[]): Promise<string[]> {
  // An unavailable log is reported separately.
  const { name } = await readRequirement(log).catch(() => ({ name: null }));
  if (name === null) return [];
  return members
    .filter(({ roles, extension }) => roles.includes('gateway') && extension !== name)
    .map((member) => describeMissingExtension(`the gateway ${member.name ?? member.id}`, name));
}
