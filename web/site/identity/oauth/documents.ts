export const queries = {
  appRequest: `query ($query: String!) { appRequest(query: $query) { app { name scopes } refusalUrl } }`,
};

export const mutations = {
  allowApp: `mutation ($input: AllowAppInput!) { result: allowApp(input: $input) { code url userErrors { code message } } }`,
};
