/** A part of the node program that only the threads of labs with programs load. It installs the sandbox engine. */
import { workerData } from "node:worker_threads";
import { installQuickJs, quickJsFileName } from "../../sandbox/install.ts";
import type { NodeThreadData } from "./supervisor.ts";

installQuickJs(() => new URL(`../${quickJsFileName}`, (workerData as NodeThreadData).programUrl));
