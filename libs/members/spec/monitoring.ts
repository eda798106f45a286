import { z } from 'zod';
import { passedOn } from './pod.ts';

/** `spec.monitoring` of every kind. */
export const monitoring = z
  .object({
    image: z
      .string()
      .min(1)
      .optional()
      .describe('Image of the exporter, with its tag. Unused if the database serves its own metrics.'),
    args: z
      .array(z.string())
      .optional()
      .describe('More flags for an exporter sidecar, e.g. to enable a collector.'),
    resources: passedOn.optional().describe("Requests and limits of the exporter's container."),
    scrapers: z
      .array(passedOn)
      .min(1)
      .optional()
      .describe(
        'Who may reach the metrics port, as "from" in a NetworkPolicy. The default is the chart value networkPolicies.scrapers. With allowAnyScraper or allowOpenPorts, anyone may.',
      ),
  })
  .optional()
  .describe(
    'Each member serves Prometheus metrics on a port named "metrics". Setting or removing it causes a rolling update.',
  );

export type Monitoring = NonNullable<z.infer<typeof monitoring>>;
