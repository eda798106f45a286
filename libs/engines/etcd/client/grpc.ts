import { createRequire } from 'node:module';
import { join } from 'node:path';
import type * as Grpc from '@grpc/grpc-js';
import type * as Loader from '@grpc/proto-loader';

/** Loaded on first use: gRPC takes 7 MiB, and the process may never see an etcd. */

const load = createRequire(import.meta.url);
let library: typeof Grpc | undefined;
let definitions: Loader.PackageDefinition | undefined;

export function grpc(): typeof Grpc {
  library ??= load('@grpc/grpc-js') as typeof Grpc;
  return library;
}

export function methodOf(service: string, name: string): Loader.MethodDefinition<object, object> {
  definitions ??= (load('@grpc/proto-loader') as typeof Loader).loadSync(
    join(import.meta.dirname, 'rpc.proto'),
    {
      longs: String,
      enums: String,
      defaults: true,
    },
  );
  const method = (definitions[`etcdserverpb.${service}`] as Loader.ServiceDefinition | undefined)?.[name];
  if (method === undefined) throw new Error(`rpc.proto has no ${service}.${name}`);
  return method;
}
