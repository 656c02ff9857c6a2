import { Events } from 'nats';
import type { NatsConnection, Status } from 'nats';

/** What a connection can tell of itself. */
export interface ConnectionWatcher {
  /** Called once for each loss. The client goes on trying to connect. */
  lost?(server: Status['data']): void;
  /** Connected again. */
  back?(server: Status['data']): void;
  /** The server complains. `permission`: what it does not allow, where that is the reason. */
  refused?(code: Status['data'], permission: Status['permissionContext']): void;
  /** For good. `cause`: undefined when we closed it. */
  closed?(cause: Error | undefined): void;
}

export function watchConnection(connection: NatsConnection, watcher: ConnectionWatcher): void {
  let connected = true;

  async function watch(): Promise<void> {
    for await (const { type, data, permissionContext } of connection.status()) {
      if (type === Events.Disconnect) {
        // The client repeats it for each try to connect that fails late.
        if (connected) watcher.lost?.(data);
        connected = false;
      } else if (type === Events.Reconnect) {
        connected = true;
        watcher.back?.(data);
      } else if (type === Events.Error) {
        watcher.refused?.(data, permissionContext);
      }
    }
  }

  void watch();
  void connection.closed().then((cause) => watcher.closed?.(cause ?? undefined));
}
