/** Entry point of a `WorkPool` thread. */
import { serveTasks } from "../batch/serve-tasks.ts";
import { workerTasks } from "./worker-tasks.ts";
import { installSandbox } from "../threads/install-sandbox.ts";

installSandbox();
serveTasks(workerTasks);
