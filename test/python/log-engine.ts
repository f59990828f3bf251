// The TypeScript side of log_engine.py: both must write the same bytes.
import { App, Chart, Size } from 'cdk8s';
import { Deployment } from 'cdk8s-plus-27';
import { LogEngineWithUsers } from '../fixtures/log-engine';
import { DataCluster, DataStorage } from 'cdk8s-data';

const app = new App();
const chart = new Chart(app, 'journal', { namespace: 'orders' });
const journal = new DataCluster(chart, 'journal', {
  engine: new LogEngineWithUsers(),
  replicas: 3,
  storage: DataStorage.persistent(Size.gibibytes(1)),
  resources: { memory: { limit: Size.gibibytes(1) } },
});
for (const [name, readOnly] of Object.entries({ web: false, reports: true })) {
  journal.admitClient(new Deployment(chart, name, { containers: [{ image: 'web:1' }] }), { readOnly });
}
app.synth();
