import { once } from 'node:events';
import { createServer, type Server } from 'node:net';
import { QuorateError } from '../../errors/catalogue.ts';

/**
 * A listener on this port locks a range. No well-known server uses it (a local kubelet has 10250 on every address), and
 * it is outside Linux's ephemeral range.
 */
const lockPort = 61_250;

/**
 * This sandbox's own loopback range, 127.X.0.0/16. The node is 127.X.0.1, pods use the lower half, and Services the
 * upper. Allocation is round-robin, so an address is reused only after 32,000 others and need not be released.
 */
export class Addresses {
  /** The prefix, `127.X`. */
  readonly network: string;
  readonly node: string;
  readonly #lock: Server;
  #pods = 1;
  #services = 0;

  private constructor(network: string, lock: Server) {
    this.network = network;
    this.#lock = lock;
    this.node = this.#address(1);
  }

  /** Takes a free range, held until `close` or the end of the process. `random` gives numbers in [0, 1). */
  static async claim(random: () => number = Math.random): Promise<Addresses> {
    const first = Math.floor(random() * 239);
    for (let step = 0; step < 239; step++) {
      const network = `127.${16 + ((first + step) % 239)}`;
      const lock = createServer((socket) => socket.destroy());
      try {
        lock.listen({ host: `${network}.0.1`, port: lockPort, exclusive: true });
        await once(lock, 'listening');
        lock.unref();
        return new Addresses(network, lock);
      } catch {
        // Another sandbox holds this range, or something else listens there: either way the next one is tried.
      }
    }
    throw new QuorateError('SANDBOX_ADDRESSES', `port ${lockPort} is taken in every range of 127.0.0.0/8`);
  }

  pod(): string {
    this.#pods = (this.#pods % 0x7ffe) + 1;
    return this.#address(this.#pods);
  }

  service(): string {
    this.#services = (this.#services % 0x7ffe) + 1;
    return this.#address(0x8000 + this.#services);
  }

  close(): void {
    this.#lock.close();
  }

  #address(host: number): string {
    return `${this.network}.${host >> 8}.${host & 0xff}`;
  }
}
