import { toJsonLines, type useProduct } from './product.ts';
import { serverKey } from './server-api.ts';

export const day = (number: number): string => new Date(Date.UTC(2019, 0, number)).toISOString();
export const user = (id: string, more: object = {}) => ({ type: 'user', id, ...more }) as const;
export const channel = (id: string, access: string, more: object = {}) => ({ type: 'channel', id, name: id, access, ...more }) as const;
export const member = (id: string, of: string, more: object = {}) => ({ type: 'membership', user: id, channel: of, ...more }) as const;
export const post = (id: string, author: string, number: number, more: object = {}) =>
  ({ type: 'post', id, author, text: id, createdAt: day(number), ...more }) as const;
export const deleted = (row: object, more: object = {}) => ({ ...row, deleted: true, ...more });

type Rows = readonly (object | string)[] | string;

/** Sends rows to a product's system, and reads the result by external ids. */
export function migrationOf(product: Pick<ReturnType<typeof useProduct>, 'system' | 'server' | 'url'>) {
  async function send(rows: Rows, query = '', token = serverKey) {
    const body = typeof rows === 'string' ? rows : toJsonLines(rows);
    const response = await fetch(`${product.url}/migrate?${query}`, {
      method: 'POST',
      headers: { authorization: `Bearer ${token}` },
      body,
    });
    const result = JSON.parse(await response.text());
    product.server.advanceTo(result.position);
    return result;
  }
  const as = (externalId: string, document: string, variables = {}) => product.server.asUser(externalId).request(document, variables);
  return {
    send,
    as,
    /** The codes of the rejected rows. */
    codes: async (rows: Rows, query = ''): Promise<string[]> =>
      (await send(rows, query)).rejected.map(({ code }: { code: string }) => code),
    async find(externalId: string, fields: string, viewer?: string) {
      const document = `query ($externalId: ID!) { postByExternalId(externalId: $externalId) { ${fields} } }`;
      return (await (viewer ? product.server.asUser(viewer) : product.server).request(document, { externalId })).postByExternalId;
    },
    act: (externalId: string, mutation: string, input: string) =>
      as(externalId, `mutation { ${mutation}(input: { ${input} }) { position } }`),
    userId: async (externalId: string): Promise<string> => (await as(externalId, '{ viewer { id } }')).viewer.id,
    findChannel: async (externalId: string, fields: string) =>
      (await product.server.request(`{ channel(externalId: "${externalId}") { ${fields} } }`)).channel,
    logLength: async () => (await product.system.node.log.tail())!.position.commit,
  };
}

export const valuesOf = ({ edges }: { edges: { node: object }[] }): unknown[] => edges.flatMap(({ node }) => Object.values(node));
