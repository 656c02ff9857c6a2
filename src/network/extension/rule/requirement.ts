import type { Member } from '../../../actors/cluster/members.ts';
import { LogUnavailable, WrongExpectedVersion } from '../../../events/event-log.ts';
import type { EventLog, ExpectedVersion } from '../../../events/event-log.ts';
import type { Clock } from '../../../platform/clock.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { Projection } from '../../../projections/projection.ts';
import { detectLostCommits } from '../../../projections/runner/checkpoints.ts';
import { extensionStream } from './events.ts';

// An extension's rule runs in gateways, so one that was started without the module would accept forbidden posts. The log therefore records
// which extension is required, and gateways that lack it refuse posts.

export interface Requirement {
  /** Null if no extension is required. */
  readonly name: string | null;
  readonly head: ExpectedVersion;
}

export interface RequirementPorts {
  readonly log: EventLog;
  readonly database: Queryable;
  readonly clock: Clock;
  readonly projections: readonly Projection[];
}

/** @throws {LogUnavailable} */
export async function readRequirement(log: EventLog): Promise<Requirement> {
  const head = await log.head(extensionStream);
  if (head === 'no-stream') return { name: null, head };
  const event = (await log.commitAt(head.position))?.events[0];
  if (event?.type !== 'RequiredExtensionChanged') throw new LogUnavailable('the required extension cannot be read from the event log');
  return { name: event.name, head };
}

/** Replaces `current`. Returns false if another node changed it first. */
export async function changeRequirement(ports: RequirementPorts, current: Requirement, name: string | null): Promise<boolean> {
  const { log, database, clock, projections } = ports;
  // Appending to a truncated log would hide the data loss.
  const lostEnd = await detectLostCommits(database, log, projections);
  if (lostEnd) throw new LogUnavailable(lostEnd.message);
  try {
    await log.append(extensionStream, current.head, { time: clock.now(), events: [{ type: 'RequiredExtensionChanged', name }] });
    return true;
  } catch (error) {
    if (error instanceof WrongExpectedVersion) return false;
    throw error;
  }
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
