/**
 * Cassandra tells only `nodetool` that a cleanup has ended. So the pod leaves a mark in a setting that means nothing in one data center.
 * The mark is the number of the member that has joined, plus a speed that nobody sets, in MiB/s.
 */
export const markSetting = 'entire_sstable_inter_dc_stream_throughput_outbound';
export const leaveMark = 'setinterdcstreamthroughput --entire-sstable-throughput';
export const markOf = (joined: number): number => 1_000_000 + joined;
