import { listSuggestions } from '../../../network/feeds/suggestions/service.ts';
import { RestPage, defineEndpoint, type Endpoint } from '../endpoint.ts';

export const suggestionEndpoints: readonly Endpoint[] = [
  defineEndpoint({
    method: 'GET',
    path: '/suggestions',
    description: 'Suggests accounts to follow. There is only one page of results.',
    requiresLogin: true,
    isList: true,
    example: { user_id: '5f0c2d4e-…', name: 'ada', reason: 'FRIENDS' },
    async run(context, { page }) {
      const suggestions = await listSuggestions(context, { first: page.first });
      return new RestPage(suggestions.map(({ user, source }) => ({ user_id: user.id, name: user.handle, reason: source })));
    },
  }),
];
