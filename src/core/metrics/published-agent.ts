import { imageName, IMAGES } from '../props/known-images';

/**
 * A published image that contains version 1.6.0 of the agent.
 * https://github.com/strimzi/strimzi-kafka-operator/blob/1.2.0/docker-images/kafka-based/kafka/Dockerfile
 * (JMX_EXPORTER_HOME, JMX_EXPORTER_VERSION)
 */
export const PUBLISHED_AGENT = {
  image: imageName(IMAGES.jmxExporter),
  jarPath: '/opt/prometheus-jmx-exporter/jmx_prometheus_javaagent-1.6.0.jar',
};
