/** Entry point of a `WorkPool` thread. */
import { serveTasks } from "../batch/serve-tasks.ts";
import { workerTasks } from "./worker-tasks.ts";

serveTasks(workerTasks);
