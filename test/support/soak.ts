/** How long `npm run soak` injects random faults. It is 0 in every other run. */
export const soakMinutes = Number(process.env['STARLING_SOAK_MINUTES'] ?? 0);

/** Selects a small test size for ordinary runs, and a larger one for the soak. */
export const sized = <T>(usual: T, { soak }: { readonly soak: T }): T => (soakMinutes > 0 ? soak : usual);
