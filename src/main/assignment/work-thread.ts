/** Entry point of a `WorkPool` thread. */
import { serveTasks } from "../batch/serve-tasks.ts";
import { installSandbox } from "../threads/install-sandbox.ts";
import { workerTasks } from "./worker-tasks.ts";

installSandbox();
serveTasks(workerTasks);
