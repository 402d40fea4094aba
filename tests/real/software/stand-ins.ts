/* Stands in for the labs' two sample applications, with other entrypoints for existing images. */
import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { ROOT } from '../state.ts';

const REGISTRY = `${ROOT}/srv/registry`;

const HTTP_ECHO = `mkdir -p /www; echo "\${1#-text=}" > /www/index.html
trap 'exit 2' TERM; httpd -f -vv -p 5678 -h /www & wait`;

/** Looks the Service up for each request, so that it depends on CoreDNS as the lab's does. */
const STOREFRONT = `dns=$(awk '/^nameserver/ { print $2 }' /etc/resolv.conf)
echo "events {} http { resolver $dns valid=1s ipv6=off; server { listen 8080; location / {
  set \\$shop http://shop.default.svc.cluster.local; proxy_pass \\$shop;
} } }" > /etc/nginx/nginx.conf
exec nginx -g 'daemon off;'`;

export function publishStandIns(): void {
  derive('http-echo', 'busybox', HTTP_ECHO);
  derive('storefront', 'nginx', STOREFRONT);
}

function derive(name: string, base: string, script: string): void {
  const manifest = JSON.parse(readFileSync(`${REGISTRY}/manifests/${base}/any`, 'utf8'));
  const image = JSON.parse(readFileSync(`${REGISTRY}/blobs/${manifest.config.digest}`, 'utf8'));
  const config = { ...image.config, Entrypoint: ['sh', '-c', script, name], Cmd: [] };
  const descriptor = { ...manifest.config, ...store(JSON.stringify({ ...image, config })) };
  const text = JSON.stringify({ ...manifest, config: descriptor });
  store(text);
  mkdirSync(`${REGISTRY}/manifests/${name}`, { recursive: true });
  writeFileSync(`${REGISTRY}/manifests/${name}/any`, text);
}

function store(text: string): { digest: string; size: number } {
  const digest = `sha256:${createHash('sha256').update(text).digest('hex')}`;
  writeFileSync(`${REGISTRY}/blobs/${digest}`, text);
  return { digest, size: Buffer.byteLength(text) };
}
