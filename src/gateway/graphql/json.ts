/** UTF-8 encoded JSON in a binary string (one character per byte), which can be concatenated and sent without re-encoding. */
export type Json = string;

const needsNoEscape = /^[ !#-[\]-~]*$/;

export function toJson(value: unknown): Json {
  if (typeof value === 'boolean') return value ? 'true' : 'false';
  if (Number.isFinite(value)) return String(value);
  if (typeof value === 'string' && needsNoEscape.test(value)) return `"${value}"`;
  return Buffer.from(JSON.stringify(value)).toString('latin1');
}

export function toBuffer(json: Json): Buffer {
  return Buffer.from(json, 'latin1');
}
