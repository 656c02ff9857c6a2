import type { Socket } from 'node:net';
import { NodeTransport } from 'nats/lib/src/node_transport.js';

// The client of NATS (2.29.3; also 3.4.0 in part) does not let go of a network that is silent:
// - It closes a silent connection only after the other side has taken all that was written. TCP may need a minute for that after the network is back.
// - It forgets a try to connect that took too long. When the network is back, all of them connect. Each then breaks the connection that is used, and so on
//   without end.
// So a socket that is given up is closed at once here. `nats-connection.test.ts` shows both.

const { dial } = NodeTransport.prototype;

NodeTransport.prototype.disconnect = function disconnect(): void {
  this.socket?.destroy();
};

NodeTransport.prototype.discard = function discard(): void {
  this.done = true;
  this.socket?.destroy();
};

NodeTransport.prototype.dial = async function dialUnlessGivenUp(address): Promise<Socket> {
  const socket = await dial.call(this, address);
  if (!this.done) return socket;
  socket.destroy();
  throw new Error('this try to connect was given up');
};
