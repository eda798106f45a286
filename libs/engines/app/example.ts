import { join } from 'node:path';
import type { Example } from '../../reconciler/example.ts';

/** The web servers of the StatefulSet in Kubernetes' documentation. */
export const example: Example = {
  file: 'app.yaml',
  required: { image: 'nginx:1.22.1' },
  servers: {
    image: 'nginx',
    packages: ['nginx-light', 'curl'],
    releases: { '1.22.1': 'bookworm', '1.26.3': 'trixie' },
    versionCommand: ['nginx', '-v'],
    scripts: [join(import.meta.dirname, 'sandbox/nginx')],
  },
  tries: [
    ['Look at it; describe says what was done and why:', 'kubectl get apps,pods && kubectl describe app web'],
    [
      'Give a member a page, and ask another for it:',
      `kubectl exec web-0 -- sh -c 'echo hello from web-0 > /usr/share/nginx/html/index.html'`,
      'kubectl exec web-1 -- curl --silent --retry 9 --retry-all-errors http://web-0.web',
    ],
    ['Scale it to five members:', 'kubectl scale app web --replicas=5'],
    [
      'Take a member away and watch it come back, with its page:',
      'kubectl delete pod web-0 --wait=false && npx quorate status --watch',
    ],
  ],
};
