import { capitalize, code, page, splitFirstSentence, table } from './markdown.ts';
import { areaOf, areas, descriptionOf, linkTo, operations, roots, type Operation } from './schema.ts';

export function graphqlIndexPage(): string {
  return page(
    'GraphQL reference',
    'Use this page to find a query, mutation or subscription. If you are new to the API, start with the [GraphQL guide](../building/graphql.md). You can also browse the schema at `/graphiql` on a running server, or print it with `npx starling schema`.',
    [...areas.map((area) => `- [${area.title}](graphql/${area.page})`), '- [Error codes](errors.md)'].join('\n'),
    '## Conventions',
    ...roots.flatMap(({ type, title }) => [`### ${title}`, descriptionOf(type)]),
    ...areas.flatMap((area) => [
      `## ${area.title}`,
      table(['Operation', 'Kind', 'Access', 'Purpose'], operations.filter(({ field }) => areaOf(field) === area).map(rowOf)),
    ]),
  );
}

function rowOf({ name, root, field, access, purpose }: Operation): string[] {
  return [
    `[${code(field.name)}](graphql/${linkTo(name, field)})`,
    root.name,
    capitalize(splitFirstSentence(access)[0]),
    splitFirstSentence(purpose)[0],
  ];
}
