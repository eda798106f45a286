import { join } from 'node:path';
import type { Example } from '../../sdk/internal/plan.ts';

/** The web servers of the StatefulSet in Kubernetes' documentation. */
export const example: Example = {
  file: 'app.yaml',
  required: { image: 'nginx:1.22.1', storage: { size: '10Gi', path: '/data' } },
  sizes: {
    storage: { size: '10Gi', path: '/data' },
    pod: { resources: { requests: { cpu: '100m', memory: '256Mi' }, limits: { memory: '256Mi' } } },
  },
  servers: {
    image: 'nginx',
    packages: ['nginx-light', 'curl'],
    releases: { '1.22.1': 'bookworm', '1.26.3': 'trixie' },
    versionCommand: ['nginx', '-v'],
    scripts: [join(import.meta.dirname, 'sandbox/nginx')],
  },
  tries: [
    [
      'Inspect the App; describe shows what was done and why:',
      'kubectl get apps,pods && kubectl describe app web',
    ],
    [
      'Write a page on one member and fetch it from another:',
      `kubectl exec web-0 -- sh -c 'echo hello from web-0 > /usr/share/nginx/html/index.html'`,
      'kubectl exec web-1 -- curl --silent --retry 9 --retry-all-errors http://web-0.web',
    ],
    ['Scale it to five members:', 'kubectl scale app web --replicas=5'],
    [
      "Delete a member's pod and watch it return with its page:",
      'kubectl delete pod web-0 --wait=false && npx quorate status --watch',
    ],
  ],
};
