import { createHash } from 'node:crypto';
import { html, type Html } from '../../platform/html.ts';
import type { Endpoint } from './endpoint.ts';
import { endpoints } from './endpoints/all.ts';
import { mediaExample, upload } from './media.ts';

const style = `
:root { color-scheme: light dark; font: 16px/1.5 system-ui, sans-serif }
body { max-width: 56rem; margin: 3rem auto; padding: 0 1.25rem }
code, pre { font: 0.9em/1.5 ui-monospace, monospace }
pre { padding: 0.75rem 1rem; overflow-x: auto; border-radius: 0.5rem; background: color-mix(in srgb, currentColor 8%, transparent) }
h2 { margin: 2.5rem 0 0; font-size: 1.1rem }
h2 span { display: inline-block; min-width: 4.5rem; opacity: 0.6 }
p { margin: 0.5rem 0 }`;

/** Renders the HTML reference. `site` is the public URL. The returned Content Security Policy allows only the page's inline style. */
export function createDocumentationPage(site: string): { readonly html: string; readonly policy: string } {
  return {
    html: `<!doctype html>
<html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<title>Starling REST API</title><style>${style}</style>
<h1>Starling REST API</h1>
<p>Send request bodies as JSON or forms. Responses are JSON. Log in to get a bearer token. An <code>Idempotency-Key</code> header makes a request safe to retry.
Errors have a <code>status</code>, a stable <code>code</code> and a <code>message</code>. For a machine-readable description, see <a href="openapi.json">the OpenAPI document</a>.</p>
${endpoints.map((endpoint) => renderSection(endpoint, site).markup).join('\n')}
${uploadSection(site).markup}
</html>`,
    policy: `default-src 'none'; style-src 'sha256-${createHash('sha256').update(style).digest('base64')}'; base-uri 'none'; frame-ancestors 'none'`,
  };
}

function renderSection(endpoint: Endpoint, site: string): Html {
  const { method, path, description, isList } = endpoint;
  const response = JSON.stringify(isList ? [endpoint.example] : endpoint.example, undefined, 2);
  const example = `${buildCurlExample(endpoint, site)}\n\n${response}`;
  return html`<h2><span>${method}</span> <code>/rest${path}</code></h2>
    <p>${description}</p>
    <pre>${example}</pre>`;
}

function uploadSection(site: string): Html {
  const curl = `curl ${site}/media -H "Authorization: Bearer $TOKEN" -F file=@dusk.jpg -F 'description=${mediaExample.description}'`;
  const example = `${curl}\n\n${JSON.stringify(mediaExample, undefined, 2)}`;
  return html`<h2><span>POST</span> <code>/media</code></h2>
    <p>${upload.description} ${upload.fields.file.description}</p>
    <pre>${example}</pre>`;
}

function buildCurlExample({ method, path, requiresLogin, input = {} }: Endpoint, site: string): string {
  const requiredFields = Object.entries(input)
    .filter(([, { required }]) => required)
    .map(([name, { example }]) => `${name}=${example}`);
  const data = requiredFields.map((each) => ` --data-urlencode '${each}'`).join('');
  const methodOption = method === 'GET' ? (data === '' ? '' : ' -G') : ` -X ${method}`;
  const token = requiresLogin ? ' -H "Authorization: Bearer $TOKEN"' : '';
  return `curl${methodOption} ${site}/rest${path.replaceAll(/:\w+/g, 'ada')}${token}${data}`;
}
