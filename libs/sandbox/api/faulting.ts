import type { IncomingMessage, ServerResponse } from 'node:http';
import { resourceTypes } from '../../kube/object.ts';
import { notFound } from '../status.ts';
import type { ApiContext } from './context.ts';
import { unknownPath } from './listing.ts';
import { readBody } from './request.ts';
import { sendJson } from './respond.ts';

/**
 * The sandbox's fault injection endpoints:
 *
 * - `GET /sandbox/faults`: the active API fault rules
 * - `PUT /sandbox/faults`: replaces them; see `../faults.ts`
 * - `POST /sandbox/node/die`: kills the node; responds once its containers have exited
 * - `POST /sandbox/node/revive`: brings the node back and restarts its remaining pods
 * - `POST /sandbox/claims/<namespace>/<name>/empty`: wipes a PVC's data; the PVC stays
 *
 * A POST needs no body and returns an empty object. With kubectl:
 * `kubectl create --raw /sandbox/node/die -f /dev/null`.
 */
export async function serveFaults(
  { faults, node, store }: ApiContext,
  parts: string[],
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const [subject = '', ...rest] = parts;
  switch (`${request.method} ${subject}`) {
    case 'PUT faults':
      faults.set((await readBody(request)).body, store.resourceVersion());
      return sendJson(response, 200, faults.rules());
    case 'GET faults':
      return sendJson(response, 200, faults.rules());
    case 'POST node':
      if (rest.join('/') === 'die') await node.die();
      else if (rest.join('/') === 'revive') node.revive();
      else throw unknownPath();
      return sendJson(response, 200, {});
    case 'POST claims': {
      const [namespace = '', name = '', action] = rest;
      if (action !== 'empty' || rest.length !== 3) throw unknownPath();
      if (!node.emptyClaim(namespace, name)) throw notFound(resourceTypes.claim, name);
      return sendJson(response, 200, {});
    }
    default:
      throw unknownPath();
  }
}
