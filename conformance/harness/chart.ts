import { App, Chart } from 'cdk8s';
import { ZONES } from './cluster/zones';
import { Platform } from 'cdk8s-data';

/** Returns a chart with egress rules. */
export function chartIn(namespace: string): Chart {
  const app = new App();
  Platform.onPrem({ zones: ZONES, kubernetesVersion: '1.34', egress: {} }).applyTo(app);
  return new Chart(app, 'capture', { namespace });
}
