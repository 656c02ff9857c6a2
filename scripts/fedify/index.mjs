// The tests import this file from node_modules/.cache/fedify, where these packages can be resolved.
export * as fedify from '@fedify/fedify';
export * as vocab from '@fedify/vocab';
export * as runtime from '@fedify/vocab-runtime';
