import { createTransport } from '@graphiql/toolkit';
import { GraphiQL } from 'graphiql';
import 'graphiql/setup-workers/vite';
import 'graphiql/style.css';
import { createClient } from 'graphql-ws';
import { createElement } from 'react';
import { createRoot } from 'react-dom/client';

// A relative URL also works behind a proxy with a path prefix.
const url = new URL('graphql', location.href).href;
const options = { url, supportedMethods: ['POST'], enableIncrementalDelivery: false };

const transport = Object.assign(createTransport(options), {
  // GraphiQL passes no headers to a subscription, so each one gets a WebSocket that is authenticated with the current header.
  send(request) {
    const authorization = new Headers(request.headers).get('authorization');
    const connectionParams = authorization ? { authorization } : {};
    const subscriptionClient = createClient({ url: url.replace(/^http/, 'ws'), connectionParams, retryAttempts: 3 });
    return createTransport({ ...options, subscriptionClient }).send(request);
  },
});

// GraphiQL runs one operation at a time, and switching its tabs ends a subscription. Open a browser tab instead.
function openTab(event) {
  if (!event.target.closest('.graphiql-tab-add')) return;
  event.stopPropagation();
  window.open(location.href);
}
document.addEventListener('click', openTab, true);

// The URL can supply an operation.
const linked = new URLSearchParams(location.search);

createRoot(document.getElementById('page')).render(
  createElement(GraphiQL, {
    transport,
    defaultQuery: document.getElementById('examples').textContent,
    initialQuery: linked.get('query') ?? undefined,
    initialVariables: linked.get('variables') ?? undefined,
    defaultEditorToolsVisibility: 'headers',
    shouldPersistHeaders: true,
  }),
);
