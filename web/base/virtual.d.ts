/** Made by `texts-plugin.js`. */
declare module 'virtual:texts' {
  type Load = () => Promise<{ translations: Record<string, string | { other: string }> }>;
  export const loaders: Readonly<Record<string, { readonly first: Load; readonly rest: Load }>>;
}
