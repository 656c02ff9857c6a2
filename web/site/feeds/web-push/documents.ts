export const pushKey = '{ webPushKey }';
export const subscribePush = 'mutation ($input: WebPushInput!) { result: subscribeWebPush(input: $input) { userErrors { code message } } }';
export const unsubscribePush = 'mutation { result: unsubscribeWebPush { userErrors { code message } } }';
