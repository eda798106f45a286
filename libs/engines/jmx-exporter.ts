/** The JMX exporter has no image of its own. This one has its agent in /opt/prometheus-jmx-exporter. */
export const jmxImage = 'quay.io/strimzi/kafka:1.2.0-kafka-4.3.1';
