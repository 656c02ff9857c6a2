/** For how long `npm run soak` goes on with random faults; 0 in `npm test`. */
export const soakMinutes = Number(process.env['STARLING_SOAK_MINUTES'] ?? 0);

/** A size for which more only repeats what less has shown: `npm test` takes the usual one. */
export const sized = <T>(usual: T, { soak }: { readonly soak: T }): T => (soakMinutes > 0 ? soak : usual);
