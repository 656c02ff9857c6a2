import type { RunId } from '../../events/ids.ts';
import { isRecord } from '../../platform/json.ts';
import type { Message } from '../../transport/transport.ts';
import type { Deadline } from '../deadline.ts';

/** The newest event generation (see `events/event-types.ts`) and message format (see `messages.ts`) that a node supports. */
export interface Generations {
  readonly events: number;
  readonly messages: number;
  /** The read model version that the node uses. Some unsupported nodes omit it. */
  readonly tables?: number;
}

export const phases = ['joining', 'serving', 'leaving', 'gone'] as const;
/** Shards are placed only on actor nodes that are `serving`. A node sends `gone` in its final heartbeat. */
export type Phase = (typeof phases)[number];

/** The status that a node broadcasts a few times per second, and whenever it changes. */
export interface Heartbeat {
  readonly id: string;
  /** A human-readable name. Some unsupported nodes omit `name` and `pid`. */
  readonly name?: string;
  readonly pid?: number;
  /** The name of the extension module that the node has loaded. */
  readonly extension?: string;
  readonly roles: readonly string[];
  /** Milliseconds since the epoch, by the node's own clock. */
  readonly startedAt: number;
  /** Increases with each heartbeat, so that receivers can discard reordered ones. */
  readonly seq: number;
  readonly phase: Phase;
  /** True if the node is not receiving its own heartbeats, which means that it would not receive commands either. */
  readonly deaf: boolean;
  /** The node's disconnect count. When it increases, earlier requests to the node will get no reply. */
  readonly losses: number;
  /** The node's clock readings when it sent the heartbeat. */
  readonly clocks: Deadline;
  readonly understands: Generations;
  /** The run that an actor node belongs to (see `runs.ts`), or null for other nodes. */
  readonly run: RunId | null;
  readonly activeActors: number;
  readonly commandsPerSecond: number;
}

/** Returns whether shards can be placed on the node. */
export function acceptsCommands({ roles, phase, deaf }: Pick<Heartbeat, 'roles' | 'phase' | 'deaf'>): boolean {
  return phase === 'serving' && !deaf && roles.includes('actors');
}

const type = 'Heartbeat';
// Never increment this: only add fields. A node that could not parse another node's heartbeats would consider it dead.
const format = 1;

export function heartbeatMessage(heartbeat: Heartbeat): Message {
  return { type, format, body: heartbeat };
}

/** Validates a heartbeat and rebuilds it from the known fields. Returns undefined if it is invalid. */
export function parseHeartbeat(message: Message): Heartbeat | undefined {
  const { body } = message;
  if (message.type !== type || message.format !== format || !isRecord(body)) return undefined;
  // Unsupported nodes omit some fields, but their heartbeats must be read, so that this node can refuse to run beside them.
  const { id, roles, startedAt, seq, phase, deaf, losses = 0, clocks, understands, run, activeActors, commandsPerSecond } = body;
  if (typeof id !== 'string' || !/^[\w-]{1,64}$/.test(id)) return undefined;
  if (!Array.isArray(roles) || !roles.every((role) => typeof role === 'string')) return undefined;
  if (!isNumber(startedAt) || !isNumber(seq) || !isNumber(losses) || !isNumber(activeActors) || !isNumber(commandsPerSecond))
    return undefined;
  if (!phases.includes(phase as Phase) || typeof deaf !== 'boolean' || !(run === null || typeof run === 'string')) return undefined;
  if (!isRecord(clocks) || !isNumber(clocks['monotonicMs']) || !isNumber(clocks['wallMs'])) return undefined;
  if (!isRecord(understands)) return undefined;
  const { events, messages, tables } = understands;
  if (!isGeneration(events) || !isGeneration(messages)) return undefined;
  const { name, pid, extension } = body;
  return {
    id,
    ...(typeof name === 'string' && /^[\w.-]{1,64}$/.test(name) && { name }),
    ...(isNumber(pid) && { pid }),
    ...(typeof extension === 'string' && /^\w{1,64}$/.test(extension) && { extension }),
    roles,
    startedAt,
    seq,
    phase: phase as Phase,
    deaf,
    losses,
    clocks: { monotonicMs: clocks['monotonicMs'], wallMs: clocks['wallMs'] },
    understands: { events, messages, ...(isNumber(tables) && { tables }) },
    run: run as RunId | null,
    activeActors,
    commandsPerSecond,
  };
}

/** Generations start at 1. If a node could claim a lower one, senders would never find a format that all nodes support. */
function isGeneration(value: unknown): value is number {
  return Number.isSafeInteger(value) && Number(value) >= 1;
}

function isNumber(value: unknown): value is number {
  return Number.isFinite(value);
}
