import type { Clock } from '../clock.ts';

// Any replica may answer a read, which takes work off the leader. But NATS goes on giving its share to a replica whose machine has vanished, until it closes the
// connection: with its defaults after ten seconds to a minute and a half. An actor reads its stream one message after the other, and would wait for that replica again
// and again. So the leader is asked too when a replica is silent, and at once for some time after that.

/** Silence of a replica after which others are asked: far above a busy server's time. */
const silentMs = 100;

/** How long the leader is then asked at once. */
const doubtMs = 5_000;

/** The first answer of any replica or of the leader. @throws what the first one throws, when nobody answers. */
export type AskAnywhere = <T>(anyReplica: () => Promise<T>, leader: () => Promise<T>) => Promise<T>;

export function createAskAnywhere(clock: Clock): AskAnywhere {
  let doubtUntil = -Infinity;

  return async function askAnywhere(anyReplica, leader) {
    if (clock.monotonicMs() < doubtUntil) return firstAnswer([anyReplica(), leader()]);
    let isSilent = true;
    let cancel = () => {};
    const silence = new Promise<void>((resolve) => (cancel = clock.after(silentMs, resolve)));
    const first = anyReplica().finally(() => {
      isSilent = false;
      cancel();
    });
    await Promise.race([first, silence]);
    if (!isSilent) return first;
    const answer = await firstAnswer([first, anyReplica(), leader()]);
    if (isSilent) doubtUntil = clock.monotonicMs() + doubtMs;
    return answer;
  };
}

function firstAnswer<T>(asked: readonly Promise<T>[]): Promise<T> {
  return Promise.any(asked).catch((error: AggregateError) => Promise.reject(error.errors[0] as Error));
}
