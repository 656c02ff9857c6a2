import { connect, type NatsConnection } from 'nats';
import { serveCalls } from './calls.ts';

// An echo responder for the baseline NATS round trip.

let connection: NatsConnection | undefined;

const handlers = {
  async serve({ servers, subject }: { servers: readonly string[]; subject: string }): Promise<void> {
    connection = await connect({ servers: [...servers] });
    connection.subscribe(subject, { callback: (_, message) => void message.respond(message.data) });
    await connection.flush();
  },
};
export type EchoCalls = typeof handlers;

serveCalls(handlers, async () => connection?.close());
