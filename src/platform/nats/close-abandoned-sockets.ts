import type { Socket } from 'node:net';
import { NodeTransport } from 'nats/lib/src/node_transport.js';

// Works around two problems that the NATS client (2.29.3, and partly 3.4.0) has when the network silently drops packets:
// - It closes a dead connection only after the peer has received all buffered data. TCP can take a minute to deliver it after the network
//   recovers.
// - It abandons a connection attempt that times out, but leaves the socket open. When the network recovers, all these sockets connect, and
//   each one breaks the active connection, in an endless cycle.
//
// These patches destroy abandoned sockets immediately. `nats-connection.test.ts` reproduces both problems.

const { dial } = NodeTransport.prototype;

NodeTransport.prototype.disconnect = function disconnect(): void {
  this.socket?.destroy();
};

NodeTransport.prototype.discard = function discard(): void {
  this.done = true;
  this.socket?.destroy();
};

NodeTransport.prototype.dial = async function dialUnlessAbandoned(address): Promise<Socket> {
  const socket = await dial.call(this, address);
  if (!this.done) return socket;
  socket.destroy();
  throw new Error('the connection attempt was abandoned');
};
