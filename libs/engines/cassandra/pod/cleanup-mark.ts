/**
 * Cassandra reports the end of a cleanup only to `nodetool`. So the pod records it in a setting that has no effect in a
 * single data center. The value is the joined member's number plus an unrealistic throughput in MiB/s.
 */
export const markSetting = 'entire_sstable_inter_dc_stream_throughput_outbound';
export const leaveMark = 'setinterdcstreamthroughput --entire-sstable-throughput';
export const markOf = (joined: number): number => 1_000_000 + joined;
