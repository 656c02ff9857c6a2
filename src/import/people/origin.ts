/** The identity of an imported person: their address on the archive's server, the content of their archive, or `tableOrigin`. */
export type PersonOrigin = string;

/** A table knows people only by name. See `createAccounts` for when two tables mean the same person. */
export const tableOrigin: PersonOrigin = 'table';

/** RFC 2606 reserves `.invalid`, so this never names a real person. */
export const unknownServer = 'unknown.invalid';

export const addressOf = (name: string, server: string | undefined): PersonOrigin => `${name}@${server ?? unknownServer}`;
