// Uses the web application of the shop, whose source is in images/shop/web.
import { World } from './world';

interface OrderState {
  readonly paid: boolean;
  readonly mailed: boolean;
  readonly sold: boolean;
}

export class Customer {
  public constructor(private readonly world: World) {}

  /** Requests a page from a Service, and returns its text. */
  public async page(service: string, path: string): Promise<string> {
    const { spec } = (await this.world.api.get('v1', 'Service', service, this.world.namespace))!;
    if (!process.env.CONFORMANCE_RUN) {
      return this.pageByProxy(`${service}:${spec.ports[0].port}`, path);
    }
    const answer = await fetch(`http://${spec.clusterIP}:${spec.ports[0].port}/${path}`, {
      signal: AbortSignal.timeout(40_000),
    });
    if (!answer.ok) {
      throw new Error(`${service}/${path}: status ${answer.status}`);
    }
    return answer.text();
  }

  /** Repeats a request until it succeeds, because the first ones after a restart may fail. */
  public request<T>(path: string): Promise<T> {
    return this.world.eventually(`the shop answers ${path}`, async () => JSON.parse(await this.page('web', path)));
  }

  /** Places an order, and waits until Celery has charged it and BullMQ has mailed its receipt. Returns its number. */
  public async order(product = 'tea', cents = 100): Promise<number> {
    const { id } = await this.request<{ id: number }>(`place/${product}/${cents}`);
    await this.reaches(id, 'paid');
    await this.reaches(id, 'mailed');
    return id;
  }

  /** Ships an order, and waits until it has come back through Kafka and Flink. */
  public async ship(order: number): Promise<void> {
    await this.request(`orders/${order}/ship`);
    await this.reaches(order, 'sold');
  }

  public async reaches(order: number, state: keyof OrderState): Promise<void> {
    await this.world.eventually(
      `order ${order} is ${state}`,
      async () => (await this.request<OrderState>(`orders/${order}`))[state],
    );
  }

  /**
   * The addresses of Services in a cluster from --kubeconfig can't be reached, so its API server forwards the request.
   */
  private async pageByProxy(service: string, path: string): Promise<string> {
    const { status, body } = await this.world.api.request(
      'GET',
      `/api/v1/namespaces/${this.world.namespace}/services/${service}/proxy/${path}`,
    );
    if (status !== 200) {
      throw new Error(`${service}/${path}: status ${status}`);
    }
    return typeof body === 'string' ? body : JSON.stringify(body);
  }
}
