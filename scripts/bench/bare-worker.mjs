/** Baseline worker: increments the ready counter (word 0), then waits for the release flag (word 1). */
import { workerData } from "node:worker_threads";

const words = new Int32Array(workerData);
Atomics.add(words, 0, 1);
Atomics.notify(words, 0);
Atomics.wait(words, 1, 0);
