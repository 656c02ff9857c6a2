import { createOAuthAPIClient, createRestAPIClient, createStreamingAPIClient } from 'masto';

// A cross-origin web app that logs in like Phanpy and displays its streaming updates. Open it with `?server=URL`.

const query = new URLSearchParams(location.search);
const url = (sessionStorage.server ??= query.get('server'));
const redirectUri = `${location.origin}/`;
const scope = 'read write follow push';

await (query.has('code') ? listen() : askPermission());

async function askPermission() {
  const { clientId, clientSecret } = await createRestAPIClient({ url }).v1.apps.create({
    clientName: 'Perch',
    redirectUris: redirectUri,
    scopes: scope,
  });
  const codeVerifier = crypto.randomUUID().repeat(2);
  sessionStorage.secrets = JSON.stringify({ clientId, clientSecret, codeVerifier });
  const digest = new Uint8Array(await crypto.subtle.digest('SHA-256', new TextEncoder().encode(codeVerifier)));
  const challenge = btoa(String.fromCodePoint(...digest))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replace('=', '');
  const server = await (await fetch(`${url}/.well-known/oauth-authorization-server`)).json();
  const params = {
    response_type: 'code',
    client_id: clientId,
    redirect_uri: redirectUri,
    scope,
    code_challenge: challenge,
    code_challenge_method: 'S256',
  };
  location.assign(`${server.authorization_endpoint}?${new URLSearchParams(params).toString()}`);
}

async function listen() {
  const claim = { grantType: 'authorization_code', code: query.get('code'), redirectUri, ...JSON.parse(sessionStorage.secrets) };
  const { accessToken } = await createOAuthAPIClient({ url }).token.create(claim);
  const masto = (globalThis.masto = createRestAPIClient({ url, accessToken }));
  const { configuration } = await masto.v2.instance.fetch();
  const streaming = createStreamingAPIClient({ streamingApiUrl: configuration.urls.streaming, accessToken });
  for await (const { event, payload } of streaming.user.subscribe()) {
    if (event !== 'update') continue;
    const article = Object.assign(document.createElement('article'), { id: payload.id, innerHTML: payload.content });
    for (const { previewUrl, description } of payload.mediaAttachments)
      article.append(Object.assign(new Image(), { src: previewUrl, alt: description }));
    document.body.append(article);
  }
}
