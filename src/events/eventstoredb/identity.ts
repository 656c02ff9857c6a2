import type { Random } from '../../platform/random.ts';
import type { EsdbClient } from './client.ts';
import { AppendOutcomeUnknown, LogUnavailable, WrongExpectedVersion } from '../event-log.ts';
import { newEventId } from '../ids.ts';
import { parseDescriptor, serializeDescriptor, type LogDescriptor } from '../log-descriptor.ts';

const attemptsMax = 3;

/** The log's descriptor, which is stored as the last event of a dedicated stream. */
export interface Identity {
  readonly descriptor: LogDescriptor;
  /**
   * Replaces the descriptor. The id and namespace must not change.
   * @throws {LogUnavailable}
   * @throws {AppendOutcomeUnknown}
   */
  writeDescriptor(descriptor: LogDescriptor): Promise<void>;
}

/**
 * Reads the log's descriptor. If there is none, writes the result of `describeNew`, or fails if `describeNew` is undefined.
 * The write expects an empty stream, so if two nodes race, the loser reads the winner's descriptor.
 * @throws {LogUnavailable}
 * @throws {LogCorrupt}
 */
export async function openIdentity(
  client: EsdbClient,
  stream: string,
  random: Random,
  describeNew: (() => LogDescriptor) | undefined,
): Promise<Identity> {
  const write = (expectedRevision: number | 'no-stream', descriptor: LogDescriptor) =>
    client.append(stream, expectedRevision, [
      {
        id: newEventId(random),
        type: expectedRevision === 'no-stream' ? 'LogBegun' : 'LogDescribed',
        data: serializeDescriptor(descriptor),
        metadata: {},
      },
    ]);
  for (let attempt = 0; attempt < attemptsMax; attempt += 1) {
    for await (const [event] of client.readStream(stream, { backwards: true, count: 1 })) {
      if (event === undefined) break;
      let { revision } = event;
      return {
        descriptor: parseDescriptor(event.data, `the stream ${stream} of EventStoreDB`),
        async writeDescriptor(descriptor) {
          ({ revision } = await write(revision, descriptor));
        },
      };
    }
    if (describeNew === undefined) throw new LogUnavailable(`there is no event log in EventStoreDB: it has no stream ${stream}`);
    try {
      await write('no-stream', describeNew());
    } catch (error) {
      // This node or another one may have created it by now, so read again.
      if (!(error instanceof WrongExpectedVersion || error instanceof AppendOutcomeUnknown)) throw error;
    }
  }
  throw new LogUnavailable(`cannot create the stream ${stream} in EventStoreDB: no response after ${attemptsMax} attempts`);
}
