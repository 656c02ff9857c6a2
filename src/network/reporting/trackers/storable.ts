import { createHash } from 'node:crypto';

// Outside streams bring anything. Here it becomes what PostgreSQL and JavaScript can both hold.

/** UTF-16 units of an id. An entry of an index has at most 2,704 bytes. */
const idLengthMax = 500;
/** The years 1 to 9999, in milliseconds: the times that have an ordinary date. */
const [timeMin, timeMax] = [Date.parse('0001-01-01T00:00:00Z'), Date.parse('9999-12-31T23:59:59.999Z')];

/** With U+FFFD in the place of NUL and of halves of surrogate pairs. */
export function storableText(text: string): string {
  return text.replaceAll(/[\0\p{Surrogate}]/gu, '\uFFFD');
}

/** A long id becomes a hash. */
export function storableId(id: string): string {
  return id.length > idLengthMax ? createHash('sha256').update(id).digest('hex') : storableText(id);
}

/** The time that an author gave. `otherwise`: when the message came, for what is no time. */
export function storableTime(said: unknown, otherwise: number): number {
  const time = Date.parse(String(said));
  return time >= timeMin && time <= timeMax ? time : otherwise;
}
