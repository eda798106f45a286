#!/usr/local/bin/node
// `quorate` in the image, for `kubectl exec` into a service's pod. There is no `env` there to find Node by.

// Where memory runs short, this is ended, and not the service beside it.
require('node:fs').writeFile('/proc/self/oom_score_adj', '1000', () => {});
void import('/app/services/cli/main.ts');
