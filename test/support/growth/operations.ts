import { buildSchema, getNamedType, isObjectType, type GraphQLField } from 'graphql';
import { readSchemaText } from '../../../src/api/graphql/schema-text.ts';
import { endpoints as mastodonRoutes } from '../../../src/api/mastodon/endpoints/all.ts';
import { endpoints as restRoutes } from '../../../src/api/rest/endpoints/all.ts';

export const schema = buildSchema(readSchemaText());

/**
 * The operations that need a probe or a reason: paginated fields, counts, and REST lists. Mastodon routes do not declare whether they are
 * paginated, so all that read users' data are included.
 */
export function listGuardedOperations(): string[] {
  const types = Object.values(schema.getTypeMap()).filter((type) => isObjectType(type));
  return [
    ...types
      .filter((type) => type !== schema.getSubscriptionType())
      .flatMap((type) => Object.values(type.getFields()).flatMap((field) => (isPageOrCount(field) ? `${type.name}.${field.name}` : []))),
    ...mastodonRoutes.filter(({ method, scope }) => method === 'GET' && scope !== null).map(({ path }) => path),
    ...restRoutes.filter(({ isList }) => isList).map(({ path }) => `/rest${path}`),
  ];
}

function isPageOrCount({ name, type, args }: GraphQLField<unknown, unknown>): boolean {
  const isPaginated = args.some((argument) => /^(first|last|after|before|limit|skip|offset)$/.test(argument.name));
  return isPaginated || getNamedType(type).name.endsWith('Connection') || /Count$|^unread|^waiting$/.test(name);
}
