import { connect } from 'nats';
import { expect, onTestFinished } from 'vitest';
import type { EventLog, ExpectedVersion } from '../../src/events/event-log.ts';
import { openJetStreamLog } from '../../src/events/jetstream/log.ts';
import type { JetStreamLogOptions } from '../../src/events/jetstream/options.ts';
import { eventTypes } from '../../src/network/events.ts';
import { systemClock } from '../../src/platform/clock.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { allCommits, postOf, streamOf } from './editions.ts';
import { startNatsBreakpoint } from './nats-breakpoint.ts';
import { eventually } from './wait-for.ts';

/** The request with which each step of the first rewrite of a log begins. */
export const steps = {
  'announcing the draft': /"phase":"drafting"/,
  'creating the draft': /STREAM\.CREATE\.STARLING-2_/,
  'filling the draft': /PUB \S+\.edition\.2\.log\./,
  'announcing the switch': /"phase":"switching"/,
  'fencing the log': /"max_msg_size":1\b/,
  'marking its end': /PUB starling\.[\w-]+\.about /,
  'recording the switch': /"phase":"idle"/,
  'reserving the first subjects': /~reserved/,
  'deleting the former edition': /STREAM\.DELETE\.STARLING_/,
};

let spaces = 0;

/** Provides a new space with one replica on each server. Everything that it opens is closed when the test ends. */
export async function createSpace(servers: readonly string[], space = `space-${++spaces}`) {
  const client = await connect({ servers: [...servers], maxReconnectAttempts: -1, reconnectTimeWait: 100 });
  onTestFinished(() => client.close());
  const { streams } = await client.jetstreamManager({ checkAPI: false });

  const ports = { name: 'test', clock: systemClock, random: systemRandom, logger: silentLogger, eventTypes };
  const options = { ...ports, servers, space, replicas: servers.length, syncIntervalMs: 0 };

  async function open(overrides: Partial<JetStreamLogOptions> = {}): Promise<EventLog> {
    const log = await openJetStreamLog({ ...options, ...overrides });
    onTestFinished(() => log.close());
    return log;
  }

  return {
    space,
    options,
    client,
    streams,
    open,
    async openStoppable(server = 0) {
      const proxy = await startNatsBreakpoint(servers[server]!);
      onTestFinished(() => proxy.close());
      return { proxy, runner: await open({ servers: [proxy.url] }) };
    },
    editionNames: async () => (await streams.names(`starling.${space}.>`).next()).filter((name) => /^STARLING(-\d+)?_/.test(name)),
  };
}

/** Appends through each log continuously, and subscribes to each. */
export function startTraffic(logs: readonly EventLog[], writersPerLog = 2) {
  const acknowledged: [commit: number, text: string][] = [];
  const errors: unknown[] = [];
  const ending = new AbortController();
  let isWriting = true;
  let waitedMsMax = 0;
  onTestFinished(() => {
    isWriting = false;
    ending.abort();
  });

  async function write(log: EventLog, writer: number): Promise<void> {
    const stream = streamOf(100 + writer);
    let head: ExpectedVersion = 'no-stream';
    for (let count = 0; isWriting; count++) {
      const [text, startedAt] = [`${writer}/${count}`, performance.now()];
      try {
        head = await log.append(stream, head, postOf(text));
        acknowledged.push([head.position.commit, text]);
        waitedMsMax = Math.max(waitedMsMax, performance.now() - startedAt);
      } catch (error) {
        errors.push(error);
        head = await eventually(() => (isWriting ? log.head(stream) : 'no-stream'), 'the log is available', 90_000, 100);
      }
    }
  }

  const writers = Array.from({ length: logs.length * writersPerLog }, (_, writer) => write(logs[writer % logs.length]!, writer));
  const subscribers = logs.map((log) => {
    const seen: number[] = [];
    void (async () => {
      for await (const batch of log.subscribe('start', ending.signal)) seen.push(...batch.map(({ commit }) => commit));
    })();
    return seen;
  });

  async function progress(): Promise<void> {
    const target = acknowledged.length + 10 * writers.length;
    await eventually(() => acknowledged.length >= target, 'appends succeed', 90_000);
  }

  return {
    progress,
    /** Checks that `log` has every acknowledged commit, and that each subscriber has seen every commit once. */
    async finish(log: EventLog): Promise<{ errors: unknown[]; waitedMsMax: number }> {
      await progress();
      isWriting = false;
      await Promise.all(writers);
      const commits = await allCommits(log);
      const textOf = (commit: number) => (commits[commit - 1]?.events[0] as { text?: string } | undefined)?.text;
      expect(acknowledged.filter(([commit, text]) => textOf(commit) !== text)).toEqual([]);
      await eventually(() => subscribers.every((seen) => seen.length >= commits.length), 'the subscribers have caught up', 30_000);
      for (const seen of subscribers) expect(seen.findIndex((commit, index) => commit !== index + 1)).toBe(-1);
      ending.abort();
      return { errors, waitedMsMax };
    },
  };
}
