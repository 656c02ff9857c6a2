import { commandsPage } from './commands.ts';
import { dataPage } from './data.ts';
import { errorsPage } from './errors.ts';
import { eventsPage } from './events.ts';
import { pagesWithFormatNumbers } from './format-numbers.ts';
import { graphqlAreaPage } from './graphql-area.ts';
import { graphqlIndexPage } from './graphql-index.ts';
import { limitsPage } from './limits.ts';
import { metricsPage } from './metrics.ts';
import { areas } from './schema.ts';
import { settingsPage } from './settings.ts';
import { storedEventsPage } from './stored-events.ts';

/** The renderer of each generated page, by its path from the root of the repository. */
export const referencePages: Readonly<Record<string, () => string | Promise<string>>> = {
  'docs/reference/commands.md': commandsPage,
  'docs/reference/data.md': dataPage,
  'docs/reference/errors.md': errorsPage,
  'docs/reference/events.md': eventsPage,
  'docs/reference/graphql.md': graphqlIndexPage,
  ...Object.fromEntries(areas.map((area) => [`docs/reference/graphql/${area.page}`, () => graphqlAreaPage(area)])),
  'docs/reference/limits.md': limitsPage,
  'docs/reference/metrics.md': metricsPage,
  'docs/reference/settings.md': settingsPage,
  'docs/reference/stored-events.md': storedEventsPage,
  ...pagesWithFormatNumbers,
};
