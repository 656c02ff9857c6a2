import { Events, type NatsConnection, type Status } from 'nats';

/** Callbacks for changes in the status of a connection. */
export interface ConnectionWatcher {
  /** Called once per disconnect. The client keeps trying to reconnect. */
  lost?(server: Status['data']): void;
  reconnected?(server: Status['data']): void;
  /** The server reported an error. For a permission violation, `permission` identifies the denied operation. */
  serverError?(code: Status['data'], permission: Status['permissionContext']): void;
  /** The connection is permanently closed. `cause` is undefined if this process closed it. */
  closed?(cause: Error | undefined): void;
}

export function watchConnection(connection: NatsConnection, watcher: ConnectionWatcher): void {
  let connected = true;

  async function watch(): Promise<void> {
    for await (const { type, data, permissionContext } of connection.status()) {
      if (type === Events.Disconnect) {
        // The client emits this event again for each reconnect attempt that fails partway.
        if (connected) watcher.lost?.(data);
        connected = false;
      } else if (type === Events.Reconnect) {
        connected = true;
        watcher.reconnected?.(data);
      } else if (type === Events.Error) {
        watcher.serverError?.(data, permissionContext);
      }
    }
  }

  void watch();
  void connection.closed().then((cause) => watcher.closed?.(cause ?? undefined));
}
