// A position is base64url of: version (1) | log id (16) | commit (8) | index (2) | checksum (4). The numbers are big-endian, so the
// decoded positions of one log sort as strings.
const logPrefixBytes = 17;

export const isPosition = (text: string): boolean => /^[\w-]{42}$/.test(text);

const decode = (position: string): string => atob(position.replaceAll('-', '+').replaceAll('_', '/'));

/** Tracks the newest position that a client knows, whatever the order in which responses arrive. */
export class PositionTracker {
  current: string | undefined;
  /** Positions from before and after a restore cannot be compared, so both are kept until the server rejects one. */
  #ofOtherLog: string | undefined;

  advanceTo(position: string): void {
    const bytes = decode(position);
    const isSameLog = (known?: string) => known && decode(known).startsWith(bytes.slice(0, logPrefixBytes));
    if (!isSameLog(this.current)) [this.current, this.#ofOtherLog] = [this.#ofOtherLog, this.current];
    if (!isSameLog(this.current) || bytes > decode(this.current!)) this.current = position;
  }

  forget(rejected: string): void {
    if (this.current === rejected) [this.current, this.#ofOtherLog] = [this.#ofOtherLog, undefined];
  }
}
