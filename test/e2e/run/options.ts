import { parseArgs } from 'node:util';
import { quorateImage } from '../../images/quorate.ts';

export const usage = `npm run e2e -- [options] [NAME…]

The end-to-end tests, or the files of these names alone, e.g. pitr: on the Kubernetes that KUBECONFIG names, where
the chart installs Quorate, or in the sandbox where it is not set.
Pods must be reachable by their addresses: run it on a node, or in a pod of that Kubernetes.
  --except NAME     leave this file out; may be given more than once

For a real Kubernetes:
  --image REF       Quorate's image, with its tag (default: ${quorateImage})
  --chart-defaults  install with the chart's own image and size, in place of --image and size=replicated
  --from-release C  install the release of that commit, by its chart, for the test release-upgrade
  --next-image REF  an image of another version of Quorate, to upgrade to in a test
  --set KEY=VALUE   a value of the chart; may be given more than once
  --values FILE     values of the chart; may be given more than once
  --audit-log FILE  the API server's audit log: the rights of the services are compared with it`;

export interface Options {
  kubeconfig: string | undefined;
  image: string;
  hasChartDefaults: boolean;
  nextImage: string | undefined;
  fromRelease: string | undefined;
  helmArguments: string[];
  only: string[];
  except: string[];
  auditLog: string | undefined;
}

/** Parses the command line; throws on a usage error. */
export function readOptions(args: string[], environment: Record<string, string | undefined>): Options {
  const list = { type: 'string', multiple: true, default: [] as string[] } as const;
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: {
      image: { type: 'string', default: quorateImage },
      'chart-defaults': { type: 'boolean', default: false },
      except: list,
      'from-release': { type: 'string' },
      'next-image': { type: 'string' },
      set: list,
      values: list,
      'audit-log': { type: 'string' },
    },
  });
  return {
    kubeconfig: environment['KUBECONFIG'] || undefined,
    image: values.image,
    hasChartDefaults: values['chart-defaults'],
    except: values.except,
    fromRelease: values['from-release'],
    nextImage: values['next-image'],
    helmArguments: [
      ...values.values.flatMap((file) => ['--values', file]),
      ...values.set.flatMap((each) => ['--set', each]),
    ],
    only: positionals,
    auditLog: values['audit-log'],
  };
}
