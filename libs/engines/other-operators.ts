import type { Operator } from '../members/convert/operator.ts';
import { strimzi } from './kafka/convert/strimzi.ts';
import { cloudNativePg } from './postgres/convert/cloudnative-pg.ts';
import { crunchy } from './postgres/convert/crunchy.ts';
import { zalando } from './postgres/convert/zalando.ts';

/** The operators whose resources `quorate convert` translates. */
export const operators: Operator[] = [cloudNativePg, zalando, crunchy, strimzi];
