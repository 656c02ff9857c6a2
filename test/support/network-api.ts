import { loadNetworkApi } from '../../src/api/graphql/api.ts';

export const networkApi = await loadNetworkApi();
