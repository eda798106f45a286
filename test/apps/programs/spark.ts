import { join } from 'node:path';
import { variableOf } from '../../kubernetes/nodes.ts';
import type { App } from '../app.ts';

export const app: App = {
  packages: {
    pip: ['pyspark==4.3.0'],
    build: ['sh', '-c', 'ln -s python/lib/*/site-packages/pyspark spark'],
  },
  inImage: { '/opt/spark': 'spark/' },
  async start(place) {
    return place.converse([place.python, '-P', join(import.meta.dirname, 'spark_driver.py')], {
      MASTER: `spark://master-0.master.spark.svc:${(await place.mount('master-app')).entry('port')}`,
      // The executors connect to the driver.
      SPARK_LOCAL_IP: await variableOf('CONTROL_IP'),
      PYSPARK_PYTHON: place.python,
    });
  },
};
