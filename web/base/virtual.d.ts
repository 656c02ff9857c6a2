/** Made by `texts-plugin.js`. */
declare module 'virtual:texts' {
  export const loaders: Readonly<Record<string, () => Promise<{ translations: Record<string, string | { other: string }> }>>>;
}
