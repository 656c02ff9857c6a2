// Reads the GraphQL schema for the reference pages, and for the tests of its descriptions.
import { readFileSync, readdirSync } from 'node:fs';
import {
  Source,
  buildASTSchema,
  concatAST,
  parse,
  type ASTNode,
  type GraphQLField,
  type GraphQLNamedType,
  type GraphQLObjectType,
} from 'graphql';
import { userErrorMessages } from '../../src/network/errors.ts';
import { anchorOf } from './markdown.ts';

/** Each folder in src/network has one page in docs/reference/graphql. */
export const areas = [
  { folder: 'identity', page: 'accounts.md', title: 'Accounts and authentication' },
  { folder: 'content', page: 'posts.md', title: 'Posts, threads and reactions' },
  { folder: 'feeds', page: 'timelines.md', title: 'Timelines, notifications and search' },
  { folder: 'graph', page: 'relationships.md', title: 'Follows, blocks and filters' },
  { folder: 'messaging', page: 'direct-messages.md', title: 'Direct messages' },
  { folder: 'moderation', page: 'moderation.md', title: 'Reports and moderation' },
  { folder: 'federation', page: 'federation.md', title: 'Federation' },
  { folder: 'instance', page: 'site.md', title: 'Site information and media' },
  { folder: 'integration', page: 'integration.md', title: 'Event feeds, imports and exports' },
  { folder: 'monitoring', page: 'monitoring.md', title: 'Monitoring and trackers' },
  { folder: 'model', page: 'common.md', title: 'Common types' },
] as const;
export type Area = (typeof areas)[number];

const network = new URL('../../src/network/', import.meta.url);

// The files are parsed separately, so that each definition records which file it came from.
const documents = readdirSync(network, { recursive: true, encoding: 'utf8' })
  .filter((path) => path.endsWith('/schema.graphql'))
  .toSorted()
  .map((path) => parse(new Source(readFileSync(new URL(path, network), 'utf8'), path)));

export const schema = buildASTSchema(concatAST(documents));

export const roots = [
  { type: schema.getQueryType()!, title: 'Queries' },
  { type: schema.getMutationType()!, title: 'Mutations' },
  { type: schema.getSubscriptionType()!, title: 'Subscriptions' },
];

/** The schema's own types, except the three root types, sorted by name. */
export const types: readonly GraphQLNamedType[] = Object.values(schema.getTypeMap())
  .filter((type) => type.astNode && !roots.some((root) => root.type === type))
  .toSorted((a, b) => a.name.localeCompare(b.name, 'en'));

/** A field of a root type. Its description ends with the paragraphs "Access: …" and "Errors: …". */
export interface Operation {
  /** The schema coordinate, such as `Mutation.createPost`. */
  readonly name: string;
  readonly root: GraphQLObjectType;
  readonly field: GraphQLField<unknown, unknown>;
  readonly purpose: string;
  readonly access: string;
  readonly errors: string;
}

export const operations: readonly Operation[] = roots.flatMap(({ type: root }) =>
  Object.values(root.getFields()).map((field) => {
    const name = `${root.name}.${field.name}`;
    const [, purpose, access, errors] = /^(.+)\n\nAccess: (.+)\n\nErrors: (.+)$/s.exec(descriptionOf(field)) ?? [];
    if (!purpose || !access || !errors)
      throw new Error(`The description of ${name} must say what it does, and end with the paragraphs "Access: …" and "Errors: …".`);
    return { name, root, field, purpose, access, errors };
  }),
);

/** The codes that the root types list once, instead of in every operation. */
export const commonErrorCodes = roots.flatMap(({ type }) => errorCodesIn(descriptionOf(type).split('Common errors:')[1] ?? ''));

/** Finds the error codes in a description: words in backticks that are in upper case, contain hyphens, or are known user error codes. */
export function errorCodesIn(text: string): string[] {
  const words = [...text.matchAll(/`(\w[\w-]*)`/g)].map(([, word]) => word!);
  return words.filter((word) => /^[A-Z_]+$|-/.test(word) || Object.hasOwn(userErrorMessages, word));
}

/** Returns a description with each paragraph on one line. */
export function descriptionOf({ description }: { readonly description?: string | null | undefined }): string {
  return (description ?? '').replaceAll(/(?<!\n)\n(?!\n)/g, ' ');
}

interface Definition {
  readonly astNode?: ASTNode | null | undefined;
}

export function areaOf({ astNode }: Definition): Area {
  const path = astNode?.loc?.source.name;
  const area = areas.find(({ folder }) => path?.startsWith(`${folder}/`));
  if (area === undefined) throw new Error(`Add the folder of ${path} to the areas in scripts/reference/schema.ts.`);
  return area;
}

/** The link to a type or operation, relative to docs/reference/graphql. */
export function linkTo(heading: string, definition: Definition): string {
  return `${areaOf(definition).page}#${anchorOf(heading)}`;
}
