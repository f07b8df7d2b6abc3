/** A part of the node program that only the threads of labs with programs load. It installs the sandbox engines. */
import { workerData } from "node:worker_threads";
import { installEngines } from "../../sandbox/install.ts";
import type { NodeThreadData } from "./supervisor.ts";

installEngines((fileName) => new URL(`../${fileName}`, (workerData as NodeThreadData).programUrl));
