/** A handle for a plain text. Without the isolation, Arabic would display "@ada" as "ada@". */
export const isolatedHandle = (handle: string): string => `\u2066@${handle}\u2069`;
