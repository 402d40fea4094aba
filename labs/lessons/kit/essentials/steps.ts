export const CURL_SHOP = 'curl worker-1:30080';
